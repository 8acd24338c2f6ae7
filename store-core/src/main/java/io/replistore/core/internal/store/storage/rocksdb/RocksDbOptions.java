package io.replistore.core.internal.store.storage.rocksdb;

/**
 * Resource limits for RocksDB. Its memory is off-heap; expect up to
 *
 * <pre>{@code blockCacheBytes + 3 * writeBufferBytes + about 10 MiB}</pre>
 *
 * @param blockCacheBytes the cache for data, index and filter blocks; at least 1 MiB
 * @param writeBufferBytes the memtable size across all tables at which commits are flushed to disk.
 *     Up to two more buffers may be flushing at a time. A crash loses at most these buffers, whose
 *     commits are then applied again. At least 4 MiB
 * @param maxBackgroundJobs concurrent flushes and compactions, on a thread pool shared by all
 *     stores in the process; at least 2
 * @param maxOpenFiles the maximum number of open files; at least 32
 * @param isOnSmallVolume whether all files are compressed, and each table opens as after {@link
 *     RocksDbStorage#pauseMerges}
 */
public record RocksDbOptions(
    long blockCacheBytes,
    long writeBufferBytes,
    int maxBackgroundJobs,
    int maxOpenFiles,
    boolean isOnSmallVolume) {
  /** The step in which every database's manifest grows on disk. RocksDB's default is 4 MiB. */
  public static final long MANIFEST_PREALLOCATION_BYTES = 64 << 10;

  private static final long MIB = 1 << 20;
  private static final long BLOCK_CACHE_BYTES_MIN = MIB;
  private static final long WRITE_BUFFER_BYTES_MIN = 4 * MIB;
  private static final int BACKGROUND_JOBS_MIN = 2;
  private static final int OPEN_FILES_MIN = 32;

  /** Suits a few gigabytes of data in a process that also runs an application. */
  public static final RocksDbOptions DEFAULT = new RocksDbOptions(32 * MIB, 32 * MIB, 2, 512);

  /**
   * Validates the options.
   *
   * @throws IllegalArgumentException if a value is below its minimum
   */
  public RocksDbOptions {
    requireAtLeast("blockCacheBytes", blockCacheBytes, BLOCK_CACHE_BYTES_MIN);
    requireAtLeast("writeBufferBytes", writeBufferBytes, WRITE_BUFFER_BYTES_MIN);
    requireAtLeast("maxBackgroundJobs", maxBackgroundJobs, BACKGROUND_JOBS_MIN);
    requireAtLeast("maxOpenFiles", maxOpenFiles, OPEN_FILES_MIN);
  }

  public RocksDbOptions(
      long blockCacheBytes, long writeBufferBytes, int maxBackgroundJobs, int maxOpenFiles) {
    this(blockCacheBytes, writeBufferBytes, maxBackgroundJobs, maxOpenFiles, false);
  }

  private static void requireAtLeast(String name, long value, long min) {
    if (value < min) {
      throw new IllegalArgumentException(name + " is " + value + ", less than " + min);
    }
  }
}
