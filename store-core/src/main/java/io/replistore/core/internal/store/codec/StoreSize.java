package io.replistore.core.internal.store.codec;

import org.jspecify.annotations.Nullable;

/**
 * The amount of data in a store. Each version counts with its key, its value and a fixed overhead.
 * All members get the same result, because the size depends neither on the size of files nor on how
 * many old versions were already removed.
 *
 * <p>When the store is compacted, the size must become smaller by all versions that can no longer
 * be read. To know their size without searching for them, the store adds up all bytes that were
 * ever superseded, and each record contains this sum as of just before its revision. An example,
 * where a version of "a" counts 300 bytes and its tombstone 257:
 *
 * <pre>
 * revision 2 put a       latest 300   superseded 0
 * revision 3 put a       latest 300   superseded 300
 * revision 4 delete a    latest 0     superseded 857
 * compaction at 3        300 of the 857 are compacted, 557 can still be read
 * </pre>
 *
 * @param latestBytes the newest versions of all keys that exist, and the leases
 * @param supersededBytes all versions that were ever replaced or deleted, and all tombstones
 * @param compactedBytes the part of {@code supersededBytes} that can no longer be read, which is
 *     its value right after the compact revision
 */
public record StoreSize(long latestBytes, long supersededBytes, long compactedBytes) {
  public static final StoreSize EMPTY = new StoreSize(0, 0, 0);

  public static final long LEASE_BYTES = 64;

  private static final long VERSION_OVERHEAD_BYTES = 256;
  private static final long LOW_WATER_PERCENT = 90;

  /** What a version counts. A tombstone is a version without a value. */
  public static long ofVersion(int keyBytes, int valueBytes) {
    return VERSION_OVERHEAD_BYTES + keyBytes + valueBytes;
  }

  /** The size at which a full store admits writes again: 90 % of its quota. */
  public static long lowWater(long quotaBytes) {
    return quotaBytes / 100 * LOW_WATER_PERCENT + quotaBytes % 100 * LOW_WATER_PERCENT / 100;
  }

  /** All that can be read. */
  public long liveBytes() {
    return latestBytes + supersededBytes - compactedBytes;
  }

  /** All versions that were ever written, and the leases. */
  public long writtenBytes() {
    return latestBytes + supersededBytes;
  }

  /** The size after a put in place of {@code previous}. */
  public StoreSize afterPut(int keyBytes, int valueBytes, @Nullable IndexEntry previous) {
    long replaced = previous == null ? 0 : ofVersion(keyBytes, previous.valueLength());
    return new StoreSize(
        latestBytes + ofVersion(keyBytes, valueBytes) - replaced,
        supersededBytes + replaced,
        compactedBytes);
  }

  /** The size after a delete of {@code previous}. */
  public StoreSize afterDelete(int keyBytes, IndexEntry previous) {
    long replaced = ofVersion(keyBytes, previous.valueLength());
    return new StoreSize(
        latestBytes - replaced,
        supersededBytes + replaced + ofVersion(keyBytes, 0),
        compactedBytes);
  }

  /** The size with {@code count} more leases; negative for fewer. */
  public StoreSize withLeases(int count) {
    return new StoreSize(latestBytes + count * LEASE_BYTES, supersededBytes, compactedBytes);
  }

  /** The size after a compaction at a revision at which {@code compacted} bytes were superseded. */
  public StoreSize withCompacted(long compacted) {
    return new StoreSize(latestBytes, supersededBytes, compacted);
  }

  boolean isPossible() {
    return latestBytes >= 0 && compactedBytes >= 0 && compactedBytes <= supersededBytes;
  }
}
