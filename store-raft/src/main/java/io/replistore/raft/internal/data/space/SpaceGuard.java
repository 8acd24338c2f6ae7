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
import io.replistore.raft.internal.common.wire.SpaceReport;
import io.replistore.raft.internal.data.snapshot.MemberSnapshots;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import java.util.Optional;

/**
 * Decides from the volumes of all members which writes are admitted, how much history is retained,
 * and whether this member catches up from the log or from a snapshot. Any thread; no method blocks.
 */
public final class SpaceGuard {
  private final MemberContext context;
  private final LocalState state;
  private final MemberDisk disk;
  private final MemberSnapshots snapshots;
  private final SpaceExchange exchange;
  private final DiskQuota quota = new DiskQuota();

  private volatile Measured own = new Measured(Space.unknown(0), SpaceReport.Level.AMPLE, false);
  private volatile long stateBytesMax = Space.UNLIMITED;
  private volatile boolean hasRejectedEntries;

  /**
   * {@code mayBeBrief} if another program has just filled the volume; see {@link UsualCapacity}.
   */
  private record Measured(Space space, SpaceReport.Level level, boolean mayBeBrief) {}

  public SpaceGuard(
      MemberContext context, LocalState state, MemberDisk disk, MemberSnapshots snapshots) {
    this.context = context;
    this.state = state;
    this.disk = disk;
    this.snapshots = snapshots;
    exchange = new SpaceExchange(context, this::reportFor);
  }

  void onMeasured(Space space, boolean isReserveReleased, boolean mayBeBrief) {
    SpaceReport.Level level = space.level(isReserveReleased);
    boolean lacksSpace = level == SpaceReport.Level.AMPLE && disk.isSnapshotTooLarge();
    own = new Measured(space, lacksSpace ? SpaceReport.Level.LIMITED : level, mayBeBrief);
    exchangeReports();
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
    return measured.level() == SpaceReport.Level.AMPLE
            || measured.mayBeBrief()
            || !context.leadership().isFollowing()
        ? Optional.empty()
        : exchange.cluster().reportOf(context.leadership().view().leader());
  }

  /** Whether to accept the leader's entries. If not, this member asks the leader for a snapshot. */
  public boolean admitsEntries() {
    hasRejectedEntries = isLogTooLong();
    return !hasRejectedEntries;
  }

  /**
   * Whether the writes that this member has missed do not fit on its volume. If no snapshot fits
   * either, it replays them until it is full.
   */
  private boolean isLogTooLong() {
    Measured measured = own;
    return leader(measured)
        .filter(
            leader ->
                measured.level().isFull() || measured.space().canReceive(leader.snapshotBytes()))
        .map(leader -> leader.writtenBytes() - size().writtenBytes())
        .filter(missed -> !measured.space().canReplay(Math.min(missed, quota.fileBytes(missed))))
        .isPresent();
  }

  private StoreSize size() {
    return state.store().meta().size();
  }

  /** The rejection of this member's own writes that need space. */
  public Optional<NoSpaceException> rejection() {
    return (own.level().isFull() ? Optional.of(reportFor(state.self())) : exchange.blockingVoter())
        .map(SpaceGuard::diskFull);
  }

  /**
   * The leader's rejection of a forwarded command, whose sender may have just started or run an
   * older release. A command with a higher quota is one of those that recipes need in order to free
   * space.
   */
  public Optional<NoSpaceException> rejectionOfForwarded(Command command) {
    return exchange
        .blockingVoter()
        .filter(
            full ->
                WriteCost.LOWER_BOUND.of(command) > 0
                    && command.unconditional().quotaBytes() <= state.quota().bytes())
        .map(SpaceGuard::diskFull);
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
