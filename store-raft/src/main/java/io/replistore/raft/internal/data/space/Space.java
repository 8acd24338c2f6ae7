package io.replistore.raft.internal.data.space;

import io.replistore.core.codec.StoreSize;
import java.util.OptionalLong;

/**
 * One measurement of a member's volume, and the thresholds that follow from it. None depends on the
 * size of the volume or on what other programs store there, so a large disk may be 95 % full.
 *
 * @param freeBytes what can still be written
 * @param usedBytes this member's files
 * @param stateBytes the part of them that is the state
 */
record Space(long freeBytes, long usedBytes, long stateBytes) {
  private static final long MIB = 1 << 20;

  /**
   * With this much free space beyond the size of the state, {@code usedBytes} may be a rough
   * estimate.
   */
  static final long AMPLE_BYTES = 4096 * MIB;

  /** The space that this member has or could get. */
  long capacity() {
    return Math.min(freeBytes, Long.MAX_VALUE / 2) + usedBytes;
  }

  /** What is left after a merge has rewritten the state, while a snapshot holds the old files. */
  private long spare() {
    return freeBytes - stateBytes;
  }

  /** The entries between two snapshots. The log takes about 3x as much. */
  long snapshotLogBytes() {
    return Math.max(MIB, capacity() / 16);
  }

  /** The entries between two measurements. */
  long intervalBytes() {
    return Math.max(MIB / 4, freeBytes / 32);
  }

  /** The reserve to create; 0 while the volume is far from full. */
  long reserveBytes() {
    return isTight() ? Math.min(capacity() / 8, 128 * MIB) : 0;
  }

  /** Whether it is time to reclaim space. */
  boolean isTight() {
    return spare() < Math.min(capacity() / 2, 512 * MIB);
  }

  /** Whether reclaiming may no longer have the space that it needs. */
  boolean isLow() {
    return spare() < 0 || freeBytes < 64 * MIB;
  }

  /**
   * Whether the files fit that the merge of one table writes, if it must keep {@code liveBytes}.
   */
  boolean canMerge(long liveBytes) {
    return Math.min(liveBytes, stateBytes) < freeBytes;
  }

  /**
   * How much history a compaction should retain; empty if the history is not what fills the volume.
   */
  OptionalLong historyToRetain(StoreSize size) {
    long history = size.liveBytes() - size.latestBytes();
    boolean isLarge =
        Math.min(size.liveBytes(), stateBytes) > capacity() / 8 || !canMerge(size.liveBytes());
    if (!isTight() || !isLarge || history < Math.max(MIB, size.latestBytes() / 8)) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(spare() < 0 ? Math.min(history / 2, freeBytes / 4) : history / 2);
  }
}
