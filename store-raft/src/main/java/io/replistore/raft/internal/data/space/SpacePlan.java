package io.replistore.raft.internal.data.space;

import io.replistore.core.codec.StoreSize;
import io.replistore.raft.internal.common.wire.SpaceReport.Level;

/**
 * What a member does about its volume until the next measurement. A pure function: the {@link
 * SpaceMonitor} measures and executes, and the {@link SpaceGuard} reports and admits.
 *
 * @param measured the measurement, with the reserve as it should be now
 * @param attempts the attempts to free space that have left this member full
 * @param stateBytesMax the size of the state from which this member's volume needs a compaction
 * @param history the same limit for all volumes of the cluster
 */
record SpacePlan(
    Measurement measured,
    Level level,
    int attempts,
    Action action,
    long stateBytesMax,
    DiskQuota history) {
  /**
   * One attempt may have begun before the last writes, and truncating the log takes two snapshots.
   */
  private static final int ATTEMPTS_MAX = 3;

  /** A smaller state is cheap to copy, whatever it contains. */
  private static final long MERGE_BYTES_MIN = 4 << 20;

  /** Even merged files store each key this often. */
  private static final int COPIES_MAX = 3;

  /** Before the first measurement. */
  static final SpacePlan UNLIMITED =
      new SpacePlan(Measurement.NONE, Level.AMPLE, 0, Action.NONE, Space.UNLIMITED, DiskQuota.NONE);

  /** From {@link #COMPACT} on, each action includes those before it. */
  enum Action {
    NONE,
    /** The last action has not ended yet. */
    WAIT,
    /** Creates the reserve if it fits, and compacts the history that exceeds its limit. */
    COMPACT,
    /** Removes the compacted versions from the state's files. */
    MERGE,
    /** Replaces the snapshot, which holds the old files, if that frees enough. */
    RECLAIM,
    /** Replaces the snapshot and truncates the log, so that a member gets a smaller snapshot. */
    RECLAIM_FOR_MEMBER
  }

  static SpacePlan of(Measurement found, ClusterSpace reports, SpacePlan previous) {
    Measurement now = needsReserve(found) ? found.withReleasedReserve() : found;
    Level level = levelOf(now);
    int attempts = previous.attemptsUntil(now);
    if (now.reclaims().isRunning()) {
      // A merge takes more space for a moment, which is no reason to give up history.
      return new SpacePlan(
          now, level, attempts, Action.WAIT, previous.stateBytesMax, previous.history);
    }

    long stateBytesMax = now.mayBeBrief() ? Space.UNLIMITED : now.space().stateBytesMax();
    StoreSize size = now.state().size();
    DiskQuota ratio = previous.history.measured(size, now.space().stateBytes(), now.isMerged());
    long ofOthers = reports.stateBytesMax(ratio.fileBytes(size.latestBytes()));
    DiskQuota history = ratio.limitedTo(Math.min(stateBytesMax, ofOthers));

    boolean delaysWrites = delaysWrites(now, level, attempts);
    Action action = actionFor(now, reports, history, delaysWrites);
    boolean isHopeless = delaysWrites && action == Action.NONE;
    return new SpacePlan(
        now, level, isHopeless ? ATTEMPTS_MAX : attempts, action, stateBytesMax, history);
  }

  private static boolean needsReserve(Measurement now) {
    Space space = now.space();
    long reserve = now.reserve().bytes();
    return reserve > 0
        && (space.freeBytes() < reserve / 2
            || space.freeBytes() + reserve < space.headroomBytes()
            || now.reclaims().isOutrun()
            || !canDeleteAll(now));
  }

  private static Level levelOf(Measurement now) {
    Level level = now.space().level(now.reserve().isReleased());
    if (level == Level.OUTGROWN && (now.snapshots().isAwaited() || isStuckWithGarbage(now))) {
      // This member cannot apply a delete, or needs none. The others must not wait for one.
      return Level.FULL;
    }
    return level == Level.AMPLE && now.snapshots().isTooLarge() ? Level.LIMITED : level;
  }

  /** Whether the volume is full only because a merge or a snapshot does not end. */
  private static boolean isStuckWithGarbage(Measurement now) {
    Space space = now.space();
    long freedBySnapshot = now.snapshots().logBytes() + now.snapshots().obsoleteBytes();
    return now.reclaims().isOverdue()
        && canDeleteAll(now)
        && (space.isMostlyGarbage(now.state().retainedBytes())
            || space.without(freedBySnapshot).fitsReserve());
  }

  private int attemptsUntil(Measurement now) {
    int ended = now.reclaims().fruitlessRuns() - measured.reclaims().fruitlessRuns();
    return level.isFull() ? Math.min(attempts + ended, ATTEMPTS_MAX) : 0;
  }

  /**
   * Whether the tombstones of deleting and compacting all keys would fit. With many small keys,
   * they take more than the reserve. Uses the capacity, because the free space drops during each
   * merge.
   */
  private static boolean canDeleteAll(Measurement now) {
    Space space = now.space();
    Measurement.State state = now.state();
    long tables = state.tableBytes().values().stream().mapToLong(Long::longValue).sum();
    long log = Math.min(space.logBytesMax(), now.snapshots().logBytesMax());
    return !space.isTight() || tables + state.tombstoneBytes() < space.capacity() - log;
  }

  /** Whether to create the reserve now. A full member thereby accepts puts again. */
  static boolean canHoldReserve(Measurement now) {
    Measurement.Reserve reserve = now.reserve();
    return now.space().fitsReserve()
        && (reserve.isReleased()
            ? canDeleteAll(now)
            : reserve.bytes() == 0 && now.space().reserveBytes() > 0);
  }

  private static Action actionFor(
      Measurement now, ClusterSpace reports, DiskQuota history, boolean delaysWrites) {
    if (reports.isSnapshotNeeded(now.isMerged()) && now.reclaims().mayRunForMember()) {
      return Action.RECLAIM_FOR_MEMBER;
    }
    // Extra snapshots truncate the log, which strands a lagging member unless a snapshot fits
    // there.
    if (delaysWrites && now.space().isMostlyGarbage(now.state().size().liveBytes())) {
      return Action.RECLAIM;
    }
    Action forFiles = actionForFiles(now);
    if (forFiles != Action.NONE) {
      return forFiles;
    }
    StoreSize size = now.state().size();
    boolean hasExcessHistory =
        now.state().mayCompact()
            && !now.snapshots().isAwaited()
            && history.quota(size).historyToRetain(size).isPresent();
    return hasExcessHistory || canHoldReserve(now) ? Action.COMPACT : Action.NONE;
  }

  /** What the files need, if anything. A compaction can change the result. */
  static Action actionForFiles(Measurement now) {
    if (now.space().isTight()) {
      return !now.mayBeBrief() && canFreeMore(now) ? Action.RECLAIM : Action.NONE;
    }
    return isMostlyCompacted(now) ? Action.MERGE : Action.NONE;
  }

  private static boolean canFreeMore(Measurement now) {
    Space space = now.space();
    Measurement.State state = now.state();
    StoreSize size = state.size();
    ReclaimHistory last = now.reclaims().history();
    long compacted = size.compactedBytes() - last.sizeAtLastRun().compactedBytes();
    long deleted = last.sizeAtLastRun().latestBytes() - size.latestBytes();
    return (last.wasPinned() && state.pinnedBytes() == 0)
        || last.unmerged().stream()
            .anyMatch(table -> space.canMerge(state.mergedBytes(table, size)))
        || now.snapshots().obsoleteBytes() > space.snapshotGainMin()
        || space.hasShrunkFrom(last.freeBytesMax())
        || Math.max(compacted, deleted) > space.mergeGainMin(size.liveBytes());
  }

  /**
   * Whether a merge pays off although the volume has enough space, because a new member would copy
   * mostly compacted versions. RocksDB merges only after further writes. The files must confirm the
   * count of compacted bytes, because RocksDB or an earlier process may have merged them.
   */
  private static boolean isMostlyCompacted(Measurement now) {
    StoreSize size = now.state().size();
    StoreSize merged = now.reclaims().history().sizeAtLastMerge();
    long compacted = size.compactedBytes() - merged.compactedBytes();
    return !now.isMerged()
        && now.state().pinnedBytes() == 0
        && Math.min(compacted, now.space().stateBytes())
            > Math.max(COPIES_MAX * size.liveBytes(), MERGE_BYTES_MIN);
  }

  private static boolean delaysWrites(Measurement now, Level level, int attempts) {
    return level.isFull() && !now.mayBeBrief() && attempts < ATTEMPTS_MAX;
  }

  /**
   * Whether this member has just become full. Writes may only have outrun a merge, so they wait for
   * the next ones.
   */
  boolean delaysWrites() {
    return delaysWrites(measured, level, attempts);
  }

  /** The level that the other members go by. */
  Level reportedLevel() {
    boolean canServe =
        !delaysWrites()
            && !space().isExhausted()
            && !measured.snapshots().isAwaited()
            && canDeleteAll(measured);
    return level == Level.FULL && canServe ? Level.CROWDED : level;
  }

  /** Whether more entries would take the space that the running merge or snapshot needs to end. */
  boolean pausesEntries() {
    return level == Level.FULL && action == Action.WAIT && space().isExhausted();
  }

  /** Whether the volume limits the entries that this member accepts. */
  boolean limitsEntries() {
    return level != Level.AMPLE && !measured.mayBeBrief();
  }

  Space space() {
    return measured.space();
  }
}
