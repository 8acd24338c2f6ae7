package io.replistore.raft.internal.control.corruption;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.duty.DutyStorage;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.ClusterVersion.Feature;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.CheckCodec;
import io.replistore.raft.internal.common.wire.CheckCodec.Legacy;
import io.replistore.raft.internal.common.wire.CheckCodec.Message;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's part in the corruption check. Each member tracks when its own data is due, and asks
 * the leader until it has been compared. Failovers, restarts and missed rounds therefore need no
 * replicated state.
 */
public final class CorruptionCheck implements DataCheck, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CorruptionCheck.class);

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  private static final String REMEDY =
      "start the voters that are down, if they have their data. Otherwise back up each member,"
          + " compare the backups with `replistore diff`, and recover the cluster from the correct"
          + " member. An empty member only copies the leader, and cannot decide";

  private final MemberContext context;
  private final Members members;
  private final Ticker ticker;
  private final LocalState state;
  private final Duration interval;
  private final CheckCoordinator leader;
  private final Duty duty;
  private final Standing standing;
  private final Executor loop;
  private final ScanPace pace;
  private final RestartGap gap;
  private final CheckSchedule schedule;
  private final KnownPeers peers;

  /**
   * Whether earlier processes have left the duty overdue, and this one has no result yet. They may
   * have ended before their checks, so this one neither waits nor throttles its scan.
   */
  private volatile boolean isHurried;

  private volatile boolean isRoundUrgent;

  /** The last result without a majority; null if there was none since this member was opened. */
  private volatile @Nullable Result dispute;

  /** Only used by the control loop. */
  private boolean hasBegun;

  @GuardedBy("this")
  private @Nullable HashScan scan;

  @GuardedBy("this")
  private long polledNanos;

  @GuardedBy("this")
  private boolean isClosed;

  /** {@code mayLoadFiles} if the member has a log or a snapshot, or may restore a backup. */
  public CorruptionCheck(
      MemberContext context,
      LocalState state,
      Standing standing,
      DutyStorage gapStorage,
      boolean mayLoadFiles,
      KnownPeers peers,
      Executor loop) {
    this.loop = loop;
    this.standing = standing;
    this.peers = peers;
    this.context = context;
    this.members = context.members();
    this.ticker = context.ticker();
    this.state = state;
    this.interval = context.config().corruptionCheckInterval();
    this.leader = new CheckCoordinator(context, this, loop);
    this.pace = new ScanPace(ticker, () -> isHurried || isRoundUrgent || holdsNeededSpace());
    this.duty = state.duties().get(DutyKind.CORRUPTION_CHECK);
    duty.setInterval(interval);
    this.gap = new RestartGap(gapStorage, ticker, interval, state.threads().background());
    boolean isRestart = state.store().meta().appliedIndex() > 0;
    this.schedule = new CheckSchedule(ticker, interval, standing, gap, isRestart, mayLoadFiles);
  }

  /** The space of compacted versions cannot be freed before a scan has ended. */
  private boolean holdsNeededSpace() {
    return state.host().isDiskTight() && state.store().pinnedBytes() > 0;
  }

  /**
   * On the leader: whether the check is overdue for a follower only, whose processes may be too
   * short-lived for the others' throttled scans. The gap between checks still limits the cost.
   */
  boolean isOverdueElsewhere() {
    return !duty.isOverdue()
        && members.others().stream()
            .flatMap(id -> peers.get(id).report().stream())
            .anyMatch(report -> report.alarms().contains(Alarm.DATA_UNVERIFIED));
  }

  private boolean isEnabled() {
    return !interval.isZero()
        && !members.isAlone()
        && members.table().version().supports(Feature.CORRUPTION_CHECK)
        && context.lifecycle().isActive();
  }

  /** A step of the control loop. */
  public void onRound() {
    if ((members.isAlone() || interval.isZero()) && context.lifecycle().isActive()) {
      // No check would ever end the dispute.
      record(() -> standing.setDisputed(false));
    }
    LeaderTracker.View view = context.leadership().view();
    MemberId target = view.leader();
    reportDuty(target != null);
    if (!hasBegun && duty.isOverdue()) {
      isHurried = true;
      schedule.dueIn(Duration.ZERO);
    }
    hasBegun = true;
    if (target != null && isEnabled() && schedule.shouldQuery(view.term())) {
      CompletableFuture<?> unused = send(target, new CheckCodec.Due());
    }
    leader.startIfRequested();
  }

  private void reportDuty(boolean hasLeader) {
    if (!hasLeader || !context.lifecycle().isActive() || members.table().isEmpty()) {
      // Only a pause, or frequent restarts and failovers would hide that no check finishes.
      duty.onPaused();
    } else if (!isEnabled() || isDisputed() || schedule.isUpToDate()) {
      duty.onIdle(); // A dispute has its own alarm.
    } else {
      duty.onDue();
    }
  }

  @Override
  public CompletableFuture<Void> compare() {
    return isEnabled() && context.leadership().view().isLeading()
        ? leader.request()
        : CompletableFuture.completedFuture(null);
  }

  @Override
  public boolean isDisputed() {
    return standing.isDisputed();
  }

  /** What the dispute is about and how to end it; empty if there is none. */
  public String describeDispute() {
    Result last = dispute;
    String details =
        last == null
            ? ""
            : " at revision "
                + last.round().revision()
                + " ("
                + describe(last)
                + describeCopies(last)
                + ")";
    return isDisputed() && context.lifecycle().isActive()
        ? "members hold different data" + details + "; " + REMEDY
        : "";
  }

  /** Handles a request of the leader or of a member that is due, and returns the response. */
  public byte[] handle(Message message) {
    if (message instanceof Legacy legacy) {
      return handleLegacy(legacy.message());
    }
    if (message instanceof Round round) {
      Progress progress = progressOf(round);
      // In this order, because a member ceases to be a witness before its data is replaced.
      return CheckCodec.encode(
          new Progress(progress.stage(), progress.value(), standing.isWitness()));
    }
    if (message instanceof Result result) {
      record(() -> onResult(result));
    } else {
      CompletableFuture<?> unused = compare();
    }
    return new byte[0];
  }

  private byte[] handleLegacy(Message message) {
    if (message instanceof Round round) {
      Progress progress = progressOf(round);
      boolean abstains =
          !standing.isWitness() && LegacyChecks.mayOutvoteOthers(round, members.self());
      return CheckCodec.encodeLegacy(abstains ? Progress.UNABLE : progress);
    }
    return handle(
        message instanceof Result result
            ? LegacyChecks.incoming(result, members.self(), standing.isWitness())
            : message);
  }

  private void record(Runnable change) {
    try {
      change.run();
    } catch (StorageException e) {
      state.fail(e);
    }
  }

  private Progress progressOf(Round round) {
    HashScan replaced;
    HashScan started;
    synchronized (this) {
      if (isClosed || !context.lifecycle().isActive()) {
        return Progress.UNABLE;
      }
      polledNanos = ticker.nanos();
      if (scan != null && scan.round().equals(round)) {
        return scan.progress();
      }
      replaced = scan;
      started =
          new HashScan(
              round,
              state.store(),
              ticker,
              state.threads().background(),
              pace,
              this::onScanFailure);
      scan = started;
    }
    cancel(replaced);
    schedule.onScan(!round.suspects().isEmpty());
    isRoundUrgent = round.isUrgent();
    started.start();
    return started.progress();
  }

  private void onScanFailure(Throwable failure) {
    if (!(failure instanceof StoreClosedException)) {
      gap.clear();
    }
    duty.onFailure(failure);
  }

  private void onResult(Result result) {
    isHurried = false;
    Verdict verdict = Verdict.of(result);
    OptionalLong hashedIndex = finishScan(result);
    if (verdict.kind() == Verdict.Kind.DISPUTED) {
      onDispute(result);
    } else if (!verdict.isConclusive()) {
      duty.setReason(
          "too few members delivered a hash: " + result.hashes().keySet() + describeCopies(result));
    } else if (hashedIndex.isEmpty()) {
      duty.setReason("this member was left out, because it lagged or its scan failed");
    } else {
      onMajority(result, verdict, hashedIndex.getAsLong());
    }
  }

  /**
   * Returns the applied index of the hashed data, if {@code result} has the hash of the data that
   * this member holds now.
   */
  private OptionalLong finishScan(Result result) {
    HashScan finished;
    synchronized (this) {
      finished = scan;
      if (finished == null || !finished.round().equals(result.round())) {
        return OptionalLong.empty();
      }
      scan = null;
    }
    Progress own = finished.progress();
    finished.cancel();
    Long reported = result.hashes().get(members.self());
    return reported != null && own.equals(new Progress(Stage.DONE, reported))
        ? OptionalLong.of(finished.appliedIndex())
        : OptionalLong.empty();
  }

  private void onDispute(Result result) {
    Result before = dispute;
    boolean isNews =
        !isDisputed()
            || before == null
            || !before.hashes().keySet().equals(result.hashes().keySet());
    dispute = result;
    if (isNews) {
      log.error(
          "members hold different data and no majority of independent voters agrees: {} store={} member={} revision={} hashes={} unverifiedCopies={}",
          REMEDY,
          members.cluster(),
          members.self(),
          result.round().revision(),
          describe(result),
          copies(result));
    }
    standing.setDisputed(true);
    dueIn(CheckSchedule.RETRY_DELAY);
  }

  private static Set<MemberId> copies(Result result) {
    Set<MemberId> copies = new TreeSet<>(result.hashes().keySet());
    copies.removeAll(result.witnesses());
    return copies;
  }

  private static String describeCopies(Result result) {
    Set<MemberId> copies = copies(result);
    return copies.isEmpty() ? "" : "; " + copies + " may be unverified copies, and do not count";
  }

  private void onMajority(Result result, Verdict verdict, long hashedIndex) {
    boolean isOutvoted = verdict.members().contains(members.self());
    if (!isOutvoted) {
      standing.onVerified(hashedIndex);
      if (isDisputed()) {
        log.info("corruption alarm cleared store={} member={}", members.cluster(), members.self());
      }
    }
    // The mark makes a repair keep the data, even after a restart: a majority can be wrong.
    standing.setDisputed(isOutvoted);
    dueIn(interval);
    loop.execute(() -> onCompared(isOutvoted));
    if (isOutvoted) {
      state.fail(
          new CorruptionException(
              "the data of member "
                  + members.self()
                  + " differs from that of a majority of voters at revision "
                  + result.round().revision()
                  + " (hashes: "
                  + describe(result)
                  + ")"));
    } else if (!verdict.members().isEmpty()) {
      log.warn(
          "members differ from the majority; they stop serving until they are repaired store={} member={} others={} revision={} hashes={}",
          members.cluster(),
          members.self(),
          verdict.members(),
          result.round().revision(),
          describe(result));
    }
  }

  private void onCompared(boolean isOutvoted) {
    schedule.onCompared(isOutvoted);
    duty.onSuccess();
  }

  private void dueIn(Duration delay) {
    loop.execute(() -> schedule.dueIn(delay));
  }

  /** The hashes, each with the members that have it. */
  static String describe(Result result) {
    return Verdict.groups(result).entrySet().stream()
        .map(
            group ->
                new TreeSet<>(group.getValue()) + "=" + HexFormat.of().toHexDigits(group.getKey()))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  CompletableFuture<byte[]> send(MemberId target, Message message) {
    try {
      if (target.equals(members.self())) {
        return CompletableFuture.completedFuture(handle(message));
      }
      return call(target, message)
          .exceptionallyCompose(
              failure ->
                  Futures.cause(failure) instanceof StoreException
                      ? call(target, LegacyChecks.outgoing(message))
                      : CompletableFuture.failedFuture(failure));
    } catch (RuntimeException | Error e) {
      // Also when briefly out of memory: a poll that never completes would end all checks.
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<byte[]> call(MemberId target, Message message) {
    return context.calls().call(target, PeerCall.CORRUPTION_CHECK, message, CALL_TIMEOUT);
  }

  /** Releases the storage snapshot of a running scan. */
  @Override
  public void close() {
    HashScan running;
    synchronized (this) {
      isClosed = true;
      running = scan;
      scan = null;
    }
    cancel(running);
  }

  private static void cancel(@Nullable HashScan scan) {
    if (scan != null) {
      scan.cancel();
    }
  }

  StoreMeta meta() {
    return state.store().meta();
  }

  /** A recent round whose result this member has not received. */
  synchronized Optional<Round> unfinished() {
    return Optional.ofNullable(scan)
        .filter(last -> ticker.nanos() - polledNanos < CheckSchedule.RETRY_DELAY.toNanos())
        .filter(last -> last.progress().stage() != Stage.UNABLE)
        .map(HashScan::round);
  }
}
