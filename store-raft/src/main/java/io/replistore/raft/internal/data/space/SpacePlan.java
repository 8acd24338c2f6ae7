package io.replistore.raft.internal.data.space;

import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.internal.common.wire.SpaceReport.Level;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a member does about its volume until the next measurement. A pure function: the {@link
 * SpaceMonitor} measures and executes, and the {@link SpaceGuard} reports and admits.
 *
 * @param measured the measurement, with the reserve as it should be now
 * @param hasTooLongKeys whether the keys are too large to be deleted, on a member that does not
 *     reserve space for that. {@code measured} then ignores their length
 * @param attempts the attempts to free space that have left this member full
 * @param stateBytesMax the size of the state from which this member's volume needs a compaction
 * @param history the same limit for all volumes of the cluster
 */
record SpacePlan(
    Measurement measured,
    Level level,
    boolean hasTooLongKeys,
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

  /**
   * What a follower lacks, by its leader's report.
   *
   * @param bytes the writes at their full size, because how well the follower's data compresses
   *     says nothing about them
   * @param snapshotBytes the smallest snapshot that the leader could send instead
   */
  record MissedLog(long bytes, long snapshotBytes) {}

  /** Before the first measurement. */
  static SpacePlan initial(DiskQuota history) {
    return new SpacePlan(
        Measurement.NONE, Level.AMPLE, false, 0, Action.NONE, Space.UNLIMITED, history);
  }

  static SpacePlan of(Measurement found, ClusterSpace reports, SpacePlan previous) {
    boolean hasTooLongKeys = hasTooLongKeys(found);
    Measurement counted = hasTooLongKeys ? found.withoutKeyBytes() : found;
    Measurement now = needsReserve(counted) ? counted.withReleasedReserve() : counted;
    Level level = levelOf(now);
    int attempts = previous.attemptsUntil(now);
    if (now.reclaims().isRunning()) {
      // A merge takes more space for a moment, which is no reason to give up history.
      return new SpacePlan(
          now,
          level,
          hasTooLongKeys,
          attempts,
          Action.WAIT,
          previous.stateBytesMax,
          previous.history);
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
        now,
        level,
        hasTooLongKeys,
        isHopeless ? ATTEMPTS_MAX : attempts,
        action,
        stateBytesMax,
        history);
  }

  private static boolean hasTooLongKeys(Measurement now) {
    return !now.reserve().isForLongKeys()
        && !canDeleteAll(now)
        && now.stateBytesAfterDelete() > now.withoutKeyBytes().stateBytesAfterDelete();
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
    return now.reclaims().isOverdue()
        && canDeleteAll(now)
        && isFullOfGarbage(now, now.state().retainedBytes());
  }

  /** Whether {@code dataBytes} do not explain the shortage, or a snapshot would end it. */
  private static boolean isFullOfGarbage(Measurement now, long dataBytes) {
    long freedBySnapshot = now.snapshots().logBytes() + now.snapshots().obsoleteBytes();
    return now.space().isMostlyGarbage(dataBytes)
        || (now.space().without(freedBySnapshot).fitsReserve() && canDeleteAll(now));
  }

  private int attemptsUntil(Measurement now) {
    int ended = now.reclaims().fruitlessRuns() - measured.reclaims().fruitlessRuns();
    return level.isFull() ? Math.min(attempts + ended, ATTEMPTS_MAX) : 0;
  }

  /**
   * Whether the tombstones of deleting and compacting all keys would fit. With many or long keys,
   * they take more than the reserve. Uses the capacity, because the free space drops during each
   * merge.
   */
  static boolean canDeleteAll(Measurement now) {
    Space space = now.space();
    long log = Math.min(space.logBytesMax(), now.snapshots().logBytesMax());
    return !now.needsMargin() || now.stateBytesAfterDelete() < space.capacity() - log;
  }

  /** Whether to create the reserve now. A full member thereby accepts puts again. */
  static boolean canHoldReserve(Measurement now) {
    Measurement.Reserve reserve = now.reserve();
    return now.space().fitsReserve()
        && (reserve.isReleased()
            ? canDeleteAll(now)
            : reserve.bytes() == 0 && now.reserveBytes() > 0);
  }

  private static Action actionFor(
      Measurement now, ClusterSpace reports, DiskQuota history, boolean delaysWrites) {
    if (reports.isSnapshotNeeded(now.isMerged()) && now.reclaims().mayRunForMember()) {
      return Action.RECLAIM_FOR_MEMBER;
    }
    // Extra snapshots truncate the log, which strands a lagging member unless a snapshot fits
    // there.
    if (delaysWrites && isFullOfGarbage(now, now.state().size().liveBytes())) {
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

  /** Compares what rewriting the files would free with its cost. A compaction can change that. */
  static Action actionForFiles(Measurement now) {
    Space space = now.space();
    long gain = expectedGain(now);
    if (space.isTight()) {
      return gain > space.reclaimGainMin() && !now.mayBeBrief() ? Action.RECLAIM : Action.NONE;
    }
    // With enough space, a merge only saves a new member from copying mostly compacted versions.
    long cost = Math.max(COPIES_MAX * now.state().keptBytes(), MERGE_BYTES_MIN);
    return gain > cost ? Action.MERGE : Action.NONE;
  }

  /**
   * The files that only the snapshot holds, and what a merge would remove. The count of compacted
   * bytes alone would be too high, because it ignores compression, and because RocksDB or an
   * earlier process may have merged them. The files confirm it by its share, or by their growth.
   */
  private static long expectedGain(Measurement now) {
    Measurement.State state = now.state();
    long garbage =
        Stream.of(Table.values())
            .filter(table -> now.space().canMerge(state.mergedBytes(table, state.size())))
            .mapToLong(table -> now.reclaims().history().garbageBytes(table, state))
            .max()
            .orElse(0);
    long files = now.space().stateBytes();
    long share = (long) (files * (garbage / (1.0 + garbage + state.keptBytes())));
    long growth = Math.min(garbage, files - now.reclaims().history().stateBytes());
    return now.snapshots().obsoleteBytes() + (now.isMerged() ? 0 : Math.max(share, growth));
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

  /**
   * The entries that this follower may accept between two renewals of its {@link EntryAllowance}.
   *
   * @param missed empty until the leader has reported
   */
  long allowanceBytes(Optional<MissedLog> missed, boolean arePutsRejected) {
    if (pausesEntries(arePutsRejected) || needsSnapshot(missed)) {
      return 0;
    }
    return limitsEntries() ? space().allowanceBytes() : Space.UNLIMITED;
  }

  /**
   * Whether more entries would take the space that the running merge or snapshot needs to end.
   * While the cluster rejects puts, the remaining entries are those that free space.
   */
  boolean pausesEntries(boolean arePutsRejected) {
    return level == Level.FULL
        && action == Action.WAIT
        && space().isExhausted()
        && !arePutsRejected;
  }

  /**
   * Whether the writes that this member has missed do not fit on its volume. If no snapshot fits
   * either, the member replays them until it is full.
   */
  boolean needsSnapshot(Optional<MissedLog> missed) {
    return missed
        .filter(log -> level.isFull() || space().canReceive(log.snapshotBytes()))
        .filter(log -> !space().canReplay(log.bytes()))
        .isPresent();
  }

  /** Whether the volume limits the entries that this member accepts. */
  boolean limitsEntries() {
    return level != Level.AMPLE && !measured.mayBeBrief();
  }

  /**
   * What one of RocksDB's own merges may write. Such a merge can start at any time until the next
   * measurement, also during a large delete, and the snapshot keeps its input.
   */
  long backgroundMergeBytesMax() {
    return space().backgroundMergeBytesMax(measured.keyCopyBytes());
  }

  /** The entries until the next measurement. */
  long intervalBytes() {
    return space().intervalBytes(measured.tombstoneBytes());
  }

  Space space() {
    return measured.space();
  }
}
