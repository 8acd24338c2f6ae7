package io.replistore.raft.internal.control.upgrade;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.notes.UpgradeNote;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.UpgradeProgress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long all members have run this release, and holds the cluster's format back until
 * that is long enough.
 *
 * <p>The previous release could not read this time in the log, so the leader counts it, the others
 * copy it, and each saves it beside its data. Time that is lost in a failover or a restart only
 * extends the window.
 */
public final class UpgradeClock {
  private static final Log log = Slf4jLog.of(UpgradeClock.class);

  /** A longer gap between two rounds means that this process was suspended. */
  private static final Duration STEP_MAX = Duration.ofSeconds(15);

  private static final long SAVE_SECONDS_MAX = 30;
  private static final Duration LOG_INTERVAL = Duration.ofDays(1);

  private final MemberContext context;
  private final Members members;
  private final KnownPeers peers;
  private final UpgradeNote storage;
  private final ClusterVersion minimum;
  private final Executor loop;
  private final Duty duty;
  private final AtomicBoolean isSaving = new AtomicBoolean();
  private volatile UpgradeProgress progress;

  // Only used by the loop.
  private long countedTerm;
  private long countedNanos;
  private long saveSeconds = 1;
  private @Nullable Logged logged;

  private record Logged(boolean isCounting, long nanos) {}

  /**
   * Continues from the time in {@code storage}.
   *
   * @param minimum formats up to this one have no rollback window
   * @param loop the thread that calls {@link #onRound}
   */
  public UpgradeClock(
      MemberContext context,
      KnownPeers peers,
      UpgradeNote storage,
      ClusterVersion minimum,
      Duty duty,
      Executor loop) {
    this.duty = duty;
    this.context = context;
    this.members = context.members();
    this.peers = peers;
    this.storage = storage;
    this.minimum = minimum;
    this.loop = loop;
    progress = progress(storage.elapsed(), members.others());
  }

  /** The version that the leader may give {@code table} now. Any thread. */
  public ClusterVersion allowedVersion(MemberTable table) {
    boolean isNewCluster = table.clusterId() == 0 && storage.isNew();
    boolean isWindowOver = progress.isComplete() && peers.notUpgraded().isEmpty();
    return isNewCluster || isWindowOver ? ClusterVersion.CURRENT : minimum;
  }

  /** Any thread. */
  public UpgradeProgress progress() {
    return progress;
  }

  /** Any thread. */
  public Optional<RollbackWindow> window() {
    ClusterVersion version = members.table().version();
    if (version.isBefore(minimum) || !version.isBefore(ClusterVersion.CURRENT)) {
      return Optional.empty();
    }
    UpgradeProgress now = progress;
    return Optional.of(
        new RollbackWindow(version.release(), now.remaining(), now.awaited(), List.of()));
  }

  public void onRound() {
    if (window().isPresent()) {
      advance(context.leadership().view());
      saveIfDue();
    } else {
      duty.onIdle();
    }
    window().ifPresentOrElse(this::logOpen, this::logEnd);
  }

  private void advance(LeaderTracker.View view) {
    MemberId leader = view.leader();
    if (view.isLeading()) {
      count(view.term());
    } else if (leader == null) {
      progress = progress(progress.elapsed(), members.others());
    } else if (peers.get(leader).runsOlderRelease()) {
      progress = progress(Duration.ZERO, members.others());
    } else {
      copyFromLeader(view);
    }
  }

  private void count(long term) {
    long now = context.ticker().nanos();
    List<MemberId> awaited = peers.notUpgraded();
    Duration elapsed = progress.elapsed();
    if (awaited.stream().anyMatch(id -> peers.get(id).runsOlderRelease())) {
      elapsed = Duration.ZERO; // After a rollback, the next attempt gets a whole window.
    } else if (term == countedTerm && awaited.isEmpty() && progress.awaited().isEmpty()) {
      elapsed = elapsed.plusNanos(Math.min(now - countedNanos, STEP_MAX.toNanos()));
    }
    countedTerm = term;
    countedNanos = now;
    progress = progress(elapsed, awaited);
  }

  private void copyFromLeader(LeaderTracker.View view) {
    var _ =
        context
            .callLeader(
                PeerCall.UPGRADE_PROGRESS, PeerCall.Empty.VALUE, context.config().requestTimeout())
            .thenAcceptAsync(
                reported -> {
                  if (view.equals(context.leadership().view())) {
                    progress = reported;
                  }
                },
                loop);
  }

  private UpgradeProgress progress(Duration elapsed, List<MemberId> awaited) {
    return new UpgradeProgress(elapsed, context.config().finalizeUpgradeAfter(), awaited);
  }

  /** Saves on another thread, because the loop must notice a disk that hangs. */
  private void saveIfDue() {
    if (isSaving.get()) {
      duty.onDue();
    }
    Duration unsaved = progress.elapsed().minus(storage.elapsed());
    if ((unsaved.isNegative() || unsaved.toSeconds() >= saveSeconds)
        && isSaving.compareAndSet(false, true)) {
      // Often at first, so that a process that never runs for long makes progress too.
      saveSeconds = Math.min(2 * saveSeconds, SAVE_SECONDS_MAX);
      context.timing().retries().soon(this::save);
    }
  }

  private void save() {
    try {
      storage.save(progress.elapsed());
      duty.onSuccess();
    } catch (StorageException e) {
      duty.onFailure(e);
    } finally {
      isSaving.set(false);
    }
  }

  private void logOpen(RollbackWindow window) {
    Logged now = new Logged(window.awaitedMembers().isEmpty(), context.ticker().nanos());
    if (logged == null
        || logged.isCounting() != now.isCounting()
        || now.nanos() - logged.nanos() >= LOG_INTERVAL.toNanos()) {
      logged = now;
      log.info(
          "rollback window is open: {} store={} member={}",
          window.describe(),
          members.cluster(),
          members.self());
    }
  }

  private void logEnd() {
    if (logged != null && members.table().version() == ClusterVersion.CURRENT) {
      logged = null;
      log.info(
          "upgrade is finalized; a rollback is no longer possible store={} member={} format={}",
          members.cluster(),
          members.self(),
          ClusterVersion.CURRENT.format());
    }
  }
}
