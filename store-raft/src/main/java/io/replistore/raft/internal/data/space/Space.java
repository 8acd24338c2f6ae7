package io.replistore.raft.internal.data.space;

import io.replistore.raft.internal.common.wire.SpaceReport;

/**
 * One measurement of a member's volume, and the thresholds that follow from it. They follow the
 * space that the member can get, not the share of the volume that is in use, so a large disk may be
 * 95 % full.
 *
 * @param freeBytes what can still be written
 * @param usedBytes this member's files
 * @param stateBytes the part of them that is the state
 * @param volumeBytes what the member could store without the files of other programs; unlimited if
 *     the volume has shrunk
 */
record Space(long freeBytes, long usedBytes, long stateBytes, long volumeBytes) {
  private static final long MIB = 1 << 20;

  /**
   * With this much free space beyond the size of the state, {@code usedBytes} may be a rough
   * estimate.
   */
  static final long AMPLE_BYTES = 4096 * MIB;

  static final long UNLIMITED = Long.MAX_VALUE;

  private static final long TIGHT_BYTES = 512 * MIB;

  /** Stands for a volume whose free space cannot be measured, and therefore limits nothing. */
  static Space unknown(long stateBytes) {
    return new Space(UNLIMITED, stateBytes, stateBytes, UNLIMITED);
  }

  /** The space that this member has or could get. */
  long capacity() {
    return Math.min(freeBytes, Long.MAX_VALUE / 2) + usedBytes;
  }

  /** What is left after a merge has rewritten the state, while a snapshot holds the old files. */
  private long spare() {
    return freeBytes - stateBytes;
  }

  /**
   * The entries between two snapshots. The log takes about 3x as much. A merge of the log must fit
   * too.
   */
  long snapshotLogBytes() {
    return Math.max(MIB, Math.min(logBytesMax(), Math.max(capacity() / 64, freeBytes / 8)));
  }

  /** The most that {@link #snapshotLogBytes} can be. */
  long logBytesMax() {
    return capacity() / 16;
  }

  /** What must have been compacted or deleted since the last merge, for the next one to pay off. */
  long mergeGainMin(long liveBytes) {
    return Math.max(liveBytes / 4, intervalBytes());
  }

  /** Whether a fifth of the space has been used since {@code earlierFreeBytes} were free. */
  boolean hasShrunkFrom(long earlierFreeBytes) {
    return freeBytes < earlierFreeBytes / 5 * 4;
  }

  /** Whether the data is too small to explain why this member lacks space. */
  boolean isMostlyGarbage(long liveBytes) {
    return Math.min(stateBytes, liveBytes) < capacity() / 4;
  }

  /** What one of RocksDB's own merges may write. It can start at any time until the next check. */
  long backgroundMergeBytesMax() {
    return freeBytes / 2;
  }

  /** The entries between two measurements. */
  long intervalBytes() {
    return Math.max(MIB / 4, freeBytes / 32);
  }

  /** The limit of the {@link UnmeasuredLog}, above which a follower rejects entries. */
  long unmeasuredBytesMax() {
    return 4 * intervalBytes();
  }

  /**
   * What an early snapshot must be able to free. A snapshot also truncates the log, which strands
   * an absent member whose volume cannot hold a second copy of the state.
   */
  long snapshotGainMin() {
    return 4 * intervalBytes();
  }

  /** The reserve to create; 0 while the volume is far from full. */
  long reserveBytes() {
    return isTight() ? Math.min(capacity() / 16, 128 * MIB) : 0;
  }

  /**
   * The space that puts must leave. What the reserve does not hold of it absorbs flushes and
   * merges.
   */
  long headroomBytes() {
    return Math.min(capacity() / 16 * 3, 192 * MIB);
  }

  /** Whether a full member has enough free space again to hold the reserve and to accept puts. */
  boolean fitsReserve() {
    return freeBytes >= headroomBytes() / 3 * 4;
  }

  /** This volume after files of {@code bytes} that are not part of the state have been deleted. */
  Space without(long bytes) {
    return new Space(freeBytes + bytes, usedBytes - bytes, stateBytes, volumeBytes);
  }

  /** Whether it is time to reclaim space. */
  boolean isTight() {
    return spare() < Math.min(capacity() / 2, TIGHT_BYTES);
  }

  /** Whether reclaiming may no longer have the space that it needs. */
  boolean isLow() {
    return spare() < 0 || freeBytes < 64 * MIB;
  }

  /**
   * Whether a merge that writes {@code bytes} leaves space for the writes that arrive meanwhile.
   */
  boolean canMerge(long bytes) {
    return bytes < freeBytes / 4 * 3;
  }

  /** The size of the state's files from which history must go, so that a merge still fits. */
  long stateBytesMax() {
    if (spare() > AMPLE_BYTES) {
      return UNLIMITED;
    }
    long usual = Math.max(capacity() / 5, (capacity() - TIGHT_BYTES) / 2);
    return spare() < 0 ? Math.min(usual, freeBytes / 2) : usual;
  }

  /** A member that has outgrown its volume before it could create a reserve is full too. */
  SpaceReport.Level level(boolean isReserveReleased) {
    boolean ownsVolume = isMostOf(capacity(), volumeBytes);
    boolean hasShrunk = volumeBytes == UNLIMITED;
    if (isReserveReleased || ((ownsVolume || hasShrunk) && freeBytes < headroomBytes() / 3)) {
      return ownsVolume ? SpaceReport.Level.OUTGROWN : SpaceReport.Level.FULL;
    }
    return spare() > AMPLE_BYTES ? SpaceReport.Level.AMPLE : SpaceReport.Level.LIMITED;
  }

  static boolean isMostOf(long part, long whole) {
    return part > whole / 8 * 7;
  }

  /** Whether a full member has too little left for more than a delete and a compaction. */
  boolean isExhausted() {
    return freeBytes < headroomBytes() / 2;
  }

  /** Whether missed writes fit. They take space in the log and in the state. */
  boolean canReplay(long missedBytes) {
    return missedBytes <= freeBytes / 2;
  }

  /** Whether a snapshot of an estimated size fits. */
  boolean canReceive(long snapshotBytes) {
    return snapshotBytes < freeBytes / 4 * 3;
  }
}
