package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.store.apply.WriteCost;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.command.Command;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.WriteObstacle;
import io.replistore.raft.internal.common.wire.SpaceReport;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.jraft.Volume;
import java.util.Optional;

/**
 * Decides from the {@link SpacePlan} and the reports of all members which writes are admitted, and
 * whether this member catches up from the log or from a snapshot. Any thread; no method blocks.
 */
public final class SpaceGuard {
  static final String REMEDY = "; enlarge the volume, or delete keys and compact";

  private final MemberContext context;
  private final LocalState state;
  private final Volume volume;
  private final MemberSnapshots snapshots;
  private final Runnable measure;
  private final SpaceExchange exchange;
  private final EntryAllowance allowance;

  private volatile SpacePlan plan;
  private volatile boolean hasRejectedEntries;

  /** {@code measure} requests a measurement without waiting for it. */
  SpaceGuard(
      MemberContext context,
      LocalState state,
      Volume volume,
      MemberSnapshots snapshots,
      SpacePlan initial,
      Runnable measure) {
    plan = initial;
    this.measure = measure;
    this.context = context;
    this.state = state;
    this.volume = volume;
    this.snapshots = snapshots;
    allowance = new EntryAllowance(snapshots::pendingLogBytes, snapshots::whenFinished);
    exchange = new SpaceExchange(context, this::reportFor, allowance::renew);
  }

  void beforeMeasurement() {
    allowance.beforeMeasurement();
  }

  /** Replaces the plan. One thread at a time. */
  SpacePlan onMeasured(Measurement measurement) {
    SpacePlan next = SpacePlan.of(measurement, exchange.cluster(), plan);
    plan = next;
    allowance.onMeasured();
    if (!next.limitsEntries()) {
      allowance.renew();
    }
    return next;
  }

  SpacePlan plan() {
    return plan;
  }

  void exchangeReports() {
    exchange.round();
  }

  /** The quota within which automatic compaction keeps the history. */
  public Quota quota() {
    return plan.history().quota(size());
  }

  /** Whether this member applies nothing until it has installed a snapshot. */
  boolean awaitsSnapshot() {
    return snapshots.isInstalling()
        || volume.isSnapshotTooLarge()
        || (hasRejectedEntries && plan.needsSnapshot(missedLog(plan)));
  }

  /** Responds to another member's report. A member that has failed counts as down. */
  public SpaceReport onReport(SpaceReport report) {
    if (!context.lifecycle().isActive()) {
      throw new UnavailableException("the member is not running");
    }
    exchange.onReport(report);
    return reportFor(report.member());
  }

  private SpaceReport reportFor(MemberId receiver) {
    SpacePlan own = plan;
    Space space = own.space();
    StoreSize size = size();
    boolean isBehind = awaitsSnapshot();
    Optional<SpaceReport> asked =
        leader(own)
            .filter(leader ->
                isBehind && !snapshots.isInstalling() && leader.member().equals(receiver));
    return new SpaceReport(
        state.self(),
        own.reportedLevel(),
        own.delaysWrites(),
        space.usedBytes(),
        space.freeBytes(),
        asked.map(leader -> snapshotBytesMax(own, leader)).orElse(own.stateBytesMax()),
        size.writtenBytes(),
        own.history().fileBytes(own.measured().state().retainedBytes()),
        asked.isPresent());
  }

  /** The leader gives up history only if its snapshot then fits. */
  private static long snapshotBytesMax(SpacePlan own, SpaceReport leader) {
    Space space = own.space();
    return space.canReceive(leader.snapshotBytes())
        ? Math.min(own.stateBytesMax(), space.freeBytes() / 2)
        : Space.UNLIMITED;
  }

  /** The leader's report, if this member follows one and its own space is limited. */
  private Optional<SpaceReport> leader(SpacePlan own) {
    return !own.limitsEntries() || !context.leadership().isFollowing()
        ? Optional.empty()
        : exchange.cluster().reportOf(context.leadership().view().leader());
  }

  /**
   * Whether to accept the leader's entries now. If the whole log does not fit, this member asks the
   * leader for a snapshot.
   */
  public boolean admitsEntries(long bytes) {
    SpacePlan own = plan;
    Optional<SpacePlan.MissedLog> missed = missedLog(own);
    boolean isAdmitted =
        allowance.fits(bytes, own.allowanceBytes(missed, exchange.blockingVoter().isPresent()));
    hasRejectedEntries = !isAdmitted;
    if (!isAdmitted && !own.needsSnapshot(missed)) {
      measure.run();
    }
    return isAdmitted;
  }

  /** Counts entries that were admitted and have arrived. */
  public void onEntries(long bytes) {
    allowance.take(bytes);
  }

  private Optional<SpacePlan.MissedLog> missedLog(SpacePlan own) {
    return leader(own)
        .map(leader ->
            new SpacePlan.MissedLog(
                leader.writtenBytes() - size().writtenBytes(), leader.snapshotBytes()));
  }

  private StoreSize size() {
    return state.store().meta().size();
  }

  /** The rejection of this member's own writes that need space. */
  Optional<NoSpaceException> rejection() {
    return blockingMember().filter(full -> !full.isReclaiming()).map(SpaceGuard::diskFull);
  }

  /** A full member serves for as long as it applies the log, unless the data has outgrown it. */
  private Optional<SpaceReport> blockingMember() {
    SpacePlan own = plan;
    Optional<SpaceReport> voter = exchange.blockingVoter();
    boolean cannotServe =
        own.level() == SpaceReport.Level.OUTGROWN
            || own.pausesEntries(voter.isPresent())
            || (own.level().isFull() && own.measured().snapshots().isAwaited());
    return cannotServe && voter.filter(full -> !full.isReclaiming()).isEmpty()
        ? Optional.of(reportFor(state.self()))
        : voter;
  }

  /** Why a command of this member cannot be proposed now; see {@link #obstacle}. */
  public Optional<WriteObstacle> admit(Command command) {
    return blockingMember().flatMap(full -> obstacle(full, command));
  }

  /**
   * The same for a forwarded command, whose sender may have just started. Every release retries
   * after a {@link NotLeaderSignal}.
   */
  public Optional<Exception> admitForwarded(Command command) {
    return exchange
        .blockingVoter()
        .flatMap(full -> obstacle(full, command))
        .map(obstacle -> obstacle.isTemporary() ? new NotLeaderSignal() : obstacle.rejection());
  }

  /** A command with a higher quota is one of those that recipes need in order to free space. */
  private Optional<WriteObstacle> obstacle(SpaceReport full, Command command) {
    if (WriteCost.LOWER_BOUND.of(command) == 0
        || command.unconditional().quotaBytes() > state.quota().bytes()) {
      return Optional.empty();
    }
    return Optional.of(new WriteObstacle(diskFull(full), full.isReclaiming()));
  }

  private static NoSpaceException diskFull(SpaceReport full) {
    return new NoSpaceException(
        "the disk is full except for a reserve, so puts are rejected without effect: member "
            + full.member()
            + " "
            + describe(full.usedBytes(), full.freeBytes())
            + REMEDY
            + " until liveBytes is below 3/4 of that free space",
        full.usedBytes(),
        full.usedBytes() + full.freeBytes());
  }

  static String describe(long usedBytes, long freeBytes) {
    return "uses " + usedBytes + " bytes, and " + freeBytes + " are free";
  }
}
