package io.replistore.raft.internal.data.space;

import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.storage.Table;
import java.util.Map;

/**
 * All that a {@link SpacePlan} knows about its member.
 *
 * @param mayBeBrief whether another program has just filled the volume; see {@link UsualCapacity}
 */
record Measurement(
    Space space,
    boolean mayBeBrief,
    Reserve reserve,
    State state,
    Snapshots snapshots,
    Reclaims reclaims) {
  static final Measurement NONE =
      new Measurement(
          Space.unknown(0),
          false,
          Reserve.NONE,
          new State(StoreSize.EMPTY, 0, Map.of(), 0, 0, false),
          new Snapshots(0, 0, 0, false, false),
          new Reclaims(false, false, false, false, 0, ReclaimHistory.NONE));

  /**
   * The reserve file. One that was released stays so until the member has enough space again.
   *
   * @param isForLongKeys the option {@code reservesForLongKeys}
   */
  record Reserve(long bytes, boolean isReleased, boolean isForLongKeys) {
    static final Reserve NONE = new Reserve(0, false, false);
  }

  /**
   * The member's data.
   *
   * @param tableBytes the files of each table; empty while they cannot matter
   * @param keyBytes the part of the index's files that is keys; 0 while they cannot matter
   * @param pinnedBytes the compacted versions that a backup or a corruption check still reads
   * @param mayCompact whether the options let this member compact for lack of space
   */
  record State(
      StoreSize size,
      long compactRevision,
      Map<Table, Long> tableBytes,
      long keyBytes,
      long pinnedBytes,
      boolean mayCompact) {
    long bytesOf(Table table) {
      return tableBytes.getOrDefault(table, 0L);
    }

    long fileBytes() {
      return tableBytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The versions that a merge must keep, as the quota counts them. */
    long keptBytes() {
      return size.liveBytes() + pinnedBytes;
    }

    /** What a compaction for lack of space would leave, as the quota counts it. */
    long retainedBytes() {
      return mayCompact ? Math.min(size.liveBytes(), DiskQuota.smallest(size)) : size.liveBytes();
    }

    /**
     * What a merge writes. The versions compacted after {@code removed} may still be there, and the
     * pinned ones keep their tombstones.
     */
    long mergedBytes(Table table, StoreSize removed) {
      long retained = size.withCompacted(removed.compactedBytes()).liveBytes();
      return Math.min(retained + (pinnedBytes == 0 ? 0 : pinnedBytes + keyBytes), bytesOf(table));
    }
  }

  /**
   * The member's own snapshot, and that of its leader.
   *
   * @param logBytesMax the option {@code snapshotLogBytes}
   * @param logBytes the files of the log, which a snapshot truncates; 0 unless space is low
   * @param obsoleteBytes the files that only the own snapshot holds; 0 unless space is low
   * @param isAwaited whether the member applies nothing until it has installed the leader's
   * @param isTooLarge whether it has rejected the leader's for its size
   */
  record Snapshots(
      long logBytesMax, long logBytes, long obsoleteBytes, boolean isAwaited, boolean isTooLarge) {}

  /**
   * The work of the {@link SpaceReclaimer}.
   *
   * @param isOverdue whether the current run has taken longer than a put can wait for it
   * @param isOutrun whether more puts would take the space that the running merge needs
   * @param mayRunForMember whether the pause after the last snapshot for another member is over
   * @param fruitlessRuns counts the runs after which the member could not hold its reserve
   */
  record Reclaims(
      boolean isRunning,
      boolean isOverdue,
      boolean isOutrun,
      boolean mayRunForMember,
      int fruitlessRuns,
      ReclaimHistory history) {}

  /** An estimate of what deleting and compacting all keys writes. */
  long tombstoneBytes() {
    return Math.max(overheadTombstoneBytes(), keyTombstoneBytes());
  }

  /**
   * The size of the state after such a delete. The estimate for short keys was measured against the
   * files, so it covers the write buffers already.
   */
  long stateBytesAfterDelete() {
    return Math.max(
        state.fileBytes() + overheadTombstoneBytes(), space.stateBytes() + keyTombstoneBytes());
  }

  /** With short keys, tombstones are mostly the overhead of their entries. */
  private long overheadTombstoneBytes() {
    return Math.min(state.size().liveBytes() / 3, state.bytesOf(Table.INDEX) / 2 * 5);
  }

  /** The files may have compacted versions, and an old version takes only one more copy. */
  private long keyTombstoneBytes() {
    return Math.min(keyCopyBytes(), 5 * state.size().latestBytes() + state.size().liveBytes());
  }

  /**
   * The copies of the state's keys that such a delete writes. Each key is in the index twice, and
   * is written five more times. A sixth copy is the margin.
   */
  long keyCopyBytes() {
    // The write buffers have the same share of keys as the files.
    return (long) (3.0 * state.keyBytes() * space.stateBytes() / Math.max(1, state.fileBytes()));
  }

  /** Whether a merge or a delete of all keys would leave little space. */
  boolean needsMargin() {
    return space.isTightFor(Math.max(space.stateBytes(), keyTombstoneBytes()));
  }

  /** The reserve to create; 0 while the volume is far from full. */
  long reserveBytes() {
    return needsMargin() ? space.reserveBytes() : 0;
  }

  /** Whether the files have no compacted versions. */
  boolean isMerged() {
    return state.compactRevision() <= reclaims.history().mergedRevision();
  }

  Measurement withoutKeyBytes() {
    State withoutKeys =
        new State(
            state.size,
            state.compactRevision,
            state.tableBytes,
            0,
            state.pinnedBytes,
            state.mayCompact);
    return new Measurement(space, mayBeBrief, reserve, withoutKeys, snapshots, reclaims);
  }

  Measurement withReleasedReserve() {
    return new Measurement(
        space.without(reserve.bytes()),
        mayBeBrief,
        new Reserve(0, true, reserve.isForLongKeys),
        state,
        snapshots,
        reclaims);
  }
}
