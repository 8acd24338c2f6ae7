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

  static final int MEASUREMENTS_PER_ALLOWANCE = 4;

  private static final long TIGHT_BYTES = 512 * MIB;

  /**
   * With this much free space, RocksDB's merges are small enough for a new snapshot to free their
   * input in time.
   */
  private static final long MERGE_BYTES_AMPLE = 1024 * MIB;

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

  /** Whether the data is too small to explain why this member lacks space. */
  boolean isMostlyGarbage(long liveBytes) {
    return Math.min(stateBytes, liveBytes) < capacity() / 4;
  }

  /** What a merge may write if it must leave {@code keptBytes}. */
  long backgroundMergeBytesMax(long keptBytes) {
    return freeBytes >= MERGE_BYTES_AMPLE
        ? UNLIMITED
        : Math.max(0, Math.min(freeBytes / 2, freeBytes - keptBytes));
  }

  /**
   * The entries between two measurements. They are fewer once {@code tombstoneBytes} claim most of
   * the free space, because a long key is stored three times, and its delete takes five more
   * copies.
   */
  long intervalBytes(long tombstoneBytes) {
    return Math.max(MIB / 4, Math.max(freeBytes - tombstoneBytes, freeBytes / 8) / 32);
  }

  /** The entries that a follower accepts between two renewals of its {@link EntryAllowance}. */
  long allowanceBytes() {
    return MEASUREMENTS_PER_ALLOWANCE * intervalBytes(0);
  }

  /**
   * What a reclaim must free on a tight volume. A reclaim rewrites the state, and its snapshot
   * truncates the log, which strands an absent member whose volume cannot hold a second copy of the
   * state.
   */
  long reclaimGainMin() {
    return Math.max(MIB, freeBytes / 8);
  }

  /** The reserve of a tight volume. */
  long reserveBytes() {
    return Math.min(capacity() / 16, 128 * MIB);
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
    return isTightFor(stateBytes);
  }

  /** Whether little would be left after writing {@code bytes}. */
  boolean isTightFor(long bytes) {
    return freeBytes - bytes < Math.min(capacity() / 2, TIGHT_BYTES);
  }

  /** Whether the tombstones of a state that consists of keys would leave little. */
  boolean mayBeTightWithKeys() {
    return isTight() || (spare() <= AMPLE_BYTES && isTightFor(3 * stateBytes));
  }

  /** Whether other programs take a noticeable part of the volume, or of its pool. */
  boolean isFilledByOthers() {
    return !isMostOf(capacity(), volumeBytes);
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
    boolean ownsVolume = !isFilledByOthers();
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
