package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.CheckCodec;
import io.replistore.raft.internal.common.wire.CheckCodec.Message;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * One member's part in the corruption check. Each member tracks when its own data is due, and asks
 * the leader until that data has been compared. Failovers, restarts and missed rounds therefore
 * need no replicated state.
 *
 * <p>This class asks for checks and dispatches their messages. {@link CheckCoordinator} runs a
 * check on the leader, {@link LocalScans} hashes this member's data, and {@link ResultHandler} acts
 * on the result.
 */
public final class CorruptionCheck implements DataCheck, AutoCloseable {
  private final MemberContext context;
  private final Members members;
  private final LocalState state;
  private final Duration interval;
  private final Duty duty;
  private final Standing standing;
  private final RestartGap gap;
  private final CheckSchedule schedule;
  private final LocalScans scans;
  private final ResultHandler results;
  private final CheckCalls calls;
  private final CheckCoordinator leader;

  /**
   * Whether earlier processes have left the duty overdue, and this one has no result yet. They may
   * have ended before their checks, so this one neither waits nor throttles its scan.
   */
  private volatile boolean isHurried;

  /** Only used by the control loop. */
  private boolean hasBegun;

  /** {@code mayLoadFiles} if the member has a log or a snapshot, or may restore a backup. */
  public CorruptionCheck(
      MemberContext context,
      LocalState state,
      Standing standing,
      Notes notes,
      boolean mayLoadFiles,
      KnownPeers peers,
      Procedures procedures,
      Executor loop) {
    this.standing = standing;
    this.context = context;
    this.members = context.members();
    Ticker ticker = context.ticker();
    this.state = state;
    this.interval = context.config().corruptionCheckInterval();
    this.duty = state.duties().get(DutyKind.CORRUPTION_CHECK);
    duty.setInterval(interval);
    this.gap = new RestartGap(notes, ticker, interval, state.threads().background());
    boolean isRestart = state.store().meta().appliedIndex() > 0;
    this.schedule = new CheckSchedule(ticker, interval, standing, gap, isRestart, mayLoadFiles);
    this.scans = new LocalScans(context, state, schedule, () -> isHurried, this::onScanFailure);
    this.results = new ResultHandler(context, state, standing, schedule, duty, loop);
    this.calls = new CheckCalls(context, this::handle);
    this.leader =
        new CheckCoordinator(context, state, standing, peers, duty, scans, calls, procedures);
  }

  private boolean isEnabled() {
    return !interval.isZero()
        && !members.isAlone()
        && !members.table().isEmpty()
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
      var _ = calls.send(target, new CheckCodec.Due());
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
    return isDisputed() && context.lifecycle().isActive() ? results.describeDispute() : "";
  }

  /** Handles a request of the leader or of a member that is due, and returns the response. */
  public byte[] handle(Message message) {
    if (message instanceof Round round) {
      Progress progress = scans.progressOf(round);
      // In this order, because a member ceases to be a witness before its data is replaced.
      return CheckCodec.encode(
          new Progress(progress.stage(), progress.value(), standing.isWitness()));
    }
    if (message instanceof Result result) {
      record(() -> onResult(result));
    } else {
      var _ = compare();
    }
    return new byte[0];
  }

  private void record(Runnable change) {
    try {
      change.run();
    } catch (StorageException e) {
      state.fail(e);
    }
  }

  private void onScanFailure(Throwable failure) {
    if (!(failure instanceof StoreClosedException)) {
      gap.clear();
    }
    duty.onFailure(failure);
  }

  private void onResult(Result result) {
    isHurried = false;
    results.handle(result, scans.finish(result));
  }

  /** Releases the storage snapshot of a running scan. */
  @Override
  public void close() {
    scans.close();
  }
}
