package io.replistore.raft.internal.data.space;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.apply.WriteCost;
import io.replistore.core.codec.StoreSize;
import io.replistore.core.command.Command;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.Quota;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.WriteObstacle;
import io.replistore.raft.internal.common.wire.SpaceReport;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides from the volumes of all members which writes are admitted, how much history is retained,
 * and whether this member catches up from the log or from a snapshot. Any thread; no method blocks.
 */
public final class SpaceGuard {
  /**
   * One attempt may have begun before the last writes, and truncating the log takes two snapshots.
   */
  private static final int ATTEMPTS_MAX = 3;

  private final MemberContext context;
  private final LocalState state;
  private final MemberDisk disk;
  private final MemberSnapshots snapshots;
  private final Runnable measure;
  private final SpaceExchange exchange;
  private final DiskQuota quota = new DiskQuota();
  private final UnreportedLog unreported = new UnreportedLog();
  private final UnmeasuredLog unmeasured;

  private volatile Measured own = new Measured(Space.unknown(0), SpaceReport.Level.AMPLE, false);
  private volatile long stateBytesMax = Space.UNLIMITED;
  private volatile boolean hasRejectedEntries;

  /** The attempts to free space that have left this member full. */
  private final AtomicInteger attempts = new AtomicInteger();

  /**
   * {@code mayBeBrief} if another program has just filled the volume; see {@link UsualCapacity}.
   */
  private record Measured(Space space, SpaceReport.Level level, boolean mayBeBrief) {
    boolean isLimited() {
      return level != SpaceReport.Level.AMPLE && !mayBeBrief;
    }
  }

  /** {@code measure} requests a measurement without waiting for it. */
  SpaceGuard(
      MemberContext context,
      LocalState state,
      MemberDisk disk,
      MemberSnapshots snapshots,
      Runnable measure) {
    this.measure = measure;
    this.context = context;
    this.state = state;
    this.disk = disk;
    this.snapshots = snapshots;
    exchange = new SpaceExchange(context, this::reportFor);
    unmeasured = new UnmeasuredLog(snapshots::pendingLogBytes, snapshots::whenFinished);
  }

  void beforeMeasurement() {
    unmeasured.beforeMeasurement();
  }

  void onMeasured(Space space, boolean isReserveReleased, boolean mayBeBrief) {
    SpaceReport.Level level = space.level(isReserveReleased);
    boolean lacksSpace = level == SpaceReport.Level.AMPLE && disk.isSnapshotTooLarge();
    if (!own.level().isFull()) {
      attempts.set(0);
    }
    own = new Measured(space, lacksSpace ? SpaceReport.Level.LIMITED : level, mayBeBrief);
    unmeasured.onMeasured();
  }

  void onReclaimed(boolean isStillFull) {
    if (isStillFull) {
      attempts.updateAndGet(count -> Math.min(count + 1, ATTEMPTS_MAX));
    }
  }

  void onNothingToReclaim() {
    if (delaysWrites()) {
      attempts.set(ATTEMPTS_MAX);
      exchangeReports();
    }
  }

  boolean isFull() {
    return own.level().isFull();
  }

  /**
   * Whether this member has just become full. Writes may only have outrun a merge, so they wait for
   * the next ones.
   */
  boolean delaysWrites() {
    return isFull() && !own.mayBeBrief() && attempts.get() < ATTEMPTS_MAX;
  }

  void exchangeReports() {
    exchange.round();
  }

  /** Not called during a merge, which takes more space for a moment. */
  void limitHistory(boolean isMerged) {
    Measured measured = own;
    StoreSize size = size();
    quota.measure(size, measured.space().stateBytes(), isMerged);
    stateBytesMax = measured.mayBeBrief() ? Space.UNLIMITED : measured.space().stateBytesMax();
    quota.limitFiles(
        Math.min(
            stateBytesMax, exchange.cluster().stateBytesMax(quota.fileBytes(size.latestBytes()))));
  }

  /** The quota within which automatic compaction keeps the history. */
  public Quota quota() {
    return quota.quota(size());
  }

  boolean isSnapshotNeeded(boolean isMerged) {
    return exchange.cluster().isSnapshotNeeded(isMerged);
  }

  /** Whether this member applies nothing until it has installed a snapshot. */
  boolean awaitsSnapshot() {
    return snapshots.isInstalling()
        || disk.isSnapshotTooLarge()
        || (hasRejectedEntries && isLogTooLong());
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
    Measured measured = own;
    Space space = measured.space();
    StoreSize size = size();
    long retained =
        state.reclaimsHistory()
            ? Math.min(size.liveBytes(), DiskQuota.smallest(size))
            : size.liveBytes();
    boolean isBehind = awaitsSnapshot();
    // A member that cannot apply a delete must not make the cluster wait for the effect of one.
    SpaceReport.Level level =
        isBehind && measured.level().isFull() ? SpaceReport.Level.FULL : measured.level();
    Optional<SpaceReport> asked =
        leader(measured)
            .filter(
                leader ->
                    isBehind && !snapshots.isInstalling() && leader.member().equals(receiver));
    return new SpaceReport(
        state.self(),
        level,
        delaysWrites(),
        space.usedBytes(),
        space.freeBytes(),
        asked.map(leader -> snapshotBytesMax(space, leader)).orElse(stateBytesMax),
        size.writtenBytes(),
        quota.fileBytes(retained),
        asked.isPresent());
  }

  /** The leader gives up history only if its snapshot then fits. */
  private long snapshotBytesMax(Space space, SpaceReport leader) {
    return space.canReceive(leader.snapshotBytes())
        ? Math.min(stateBytesMax, space.freeBytes() / 2)
        : Space.UNLIMITED;
  }

  /** The leader's report, if this member follows one and its own space is limited. */
  private Optional<SpaceReport> leader(Measured measured) {
    return !measured.isLimited() || !context.leadership().isFollowing()
        ? Optional.empty()
        : exchange.cluster().reportOf(context.leadership().view().leader());
  }

  /**
   * Whether to accept the leader's entries now. If the whole log does not fit, this member asks the
   * leader for a snapshot.
   */
  public boolean admitsEntries(long bytes) {
    Measured measured = own;
    if (measured.isLimited() && !unmeasured.admits(bytes, measured.space())) {
      measure.run();
      return false;
    }
    boolean isAdmitted = admitsLog(measured, bytes);
    if (isAdmitted) {
      unmeasured.onAccepted(bytes);
    }
    return isAdmitted;
  }

  private boolean admitsLog(Measured measured, long bytes) {
    if (leader(measured).isPresent()) {
      unreported.onReported();
    } else if (measured.isLimited()) {
      long term = context.leadership().view().term();
      return unreported.admits(term, bytes, measured.space().freeBytes(), exchange::askLeader);
    }
    hasRejectedEntries = measured.isLimited() && isLogTooLong();
    return !hasRejectedEntries;
  }

  /**
   * Whether the writes that this member has missed do not fit on its volume. If no snapshot fits
   * either, it replays them until it is full. They count at their full size, because how well this
   * member's data compresses says nothing about them.
   */
  private boolean isLogTooLong() {
    Measured measured = own;
    return leader(measured)
        .filter(
            leader ->
                measured.level().isFull() || measured.space().canReceive(leader.snapshotBytes()))
        .map(leader -> leader.writtenBytes() - size().writtenBytes())
        .filter(missed -> !measured.space().canReplay(missed))
        .isPresent();
  }

  private StoreSize size() {
    return state.store().meta().size();
  }

  /** The rejection of this member's own writes that need space. */
  Optional<NoSpaceException> rejection() {
    return blockingMember().filter(full -> !full.isReclaiming()).map(SpaceGuard::diskFull);
  }

  private Optional<SpaceReport> blockingMember() {
    Optional<SpaceReport> voter = exchange.blockingVoter();
    return own.level().isFull() && voter.filter(full -> !full.isReclaiming()).isEmpty()
        ? Optional.of(reportFor(state.self()))
        : voter;
  }

  /** Why a command of this member cannot be proposed now; see {@link #obstacle}. */
  public Optional<WriteObstacle> admit(Command command) {
    return blockingMember().flatMap(full -> obstacle(full, command));
  }

  /**
   * The same for a forwarded command, whose sender may have just started or run an older release.
   * Every release retries after a {@link NotLeaderSignal}.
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
            + " until liveBytes is below 3/4 of that free space",
        full.usedBytes(),
        full.usedBytes() + full.freeBytes());
  }

  static String describe(long usedBytes, long freeBytes) {
    return "uses "
        + usedBytes
        + " bytes, and "
        + freeBytes
        + " are free; enlarge the volume, or delete keys and compact";
  }
}
