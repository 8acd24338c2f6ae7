package io.replistore.core.internal.store.storage.rocksdb;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.ConfigOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Filter;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;

/** The RocksDB configuration of the store. */
final class RocksTuning {
  private static final double BLOOM_BITS_PER_KEY = 10;

  /**
   * Range scans and compactions look up every block, so blocks larger than the default 4 KiB make
   * them faster: by 45 % with a million keys, while gets are 7 % slower.
   */
  private static final long BLOCK_BYTES = 16 << 10;

  /** Few shards, because each must be able to hold the block of a large value. */
  private static final int CACHE_SHARD_BITS = 2;

  private static final double CACHE_HIGH_PRIORITY_RATIO = 0.5;

  /**
   * The size of an index partition. A partition must hold many entries, and each can be as long as
   * a key.
   */
  private static final long INDEX_PART_BYTES = 64 << 10;

  /** Index entries are prefix-compressed, with a full key at this interval. */
  private static final int INDEX_RESTART_INTERVAL = 16;

  private static final int WRITE_BUFFER_COUNT_MAX = 3;

  /** RocksDB's default. */
  private static final int LEVELS = 7;

  /** The minimum write buffer memory that a table uses. */
  private static final long ARENA_BLOCK_BYTES = 128 << 10;

  /** Kept small, because this file is copied into each checkpoint and read at each start. */
  private static final long MANIFEST_BYTES_MAX = 4 << 20;

  private static final long INFO_LOG_BYTES_MAX = 1 << 20;
  private static final int INFO_LOG_COUNT_MAX = 2;

  /** Files are written to disk in steps of this size, instead of all at once at the end. */
  private static final long BYTES_PER_SYNC = 1 << 20;

  /**
   * Delays compactions whose only purpose is to drop data that a snapshot needed when the file was
   * written. RocksDB would run them immediately, and since the store always holds a snapshot, every
   * file would be written twice.
   */
  private static final Duration SETTLED_FILES_DELAY = Duration.ofDays(1);

  private final RocksDbOptions options;
  private final NativeHandles handles;
  private final CompressionType compression;
  private final BlockBasedTableConfig tableFormat;

  RocksTuning(RocksDbOptions options, CompressionType compression, NativeHandles handles) {
    this.options = options;
    this.handles = handles;
    this.compression = compression;
    this.tableFormat = tableFormat();
  }

  DBOptions database() {
    return handles
        .own(new DBOptions())
        .setCreateMissingColumnFamilies(true)
        // A batch spans several tables. Without a write-ahead log, only this option keeps a crash
        // from losing part of a batch.
        .setAtomicFlush(true)
        .setDbWriteBufferSize(options.writeBufferBytes())
        .setMaxBackgroundJobs(options.maxBackgroundJobs())
        .setMaxOpenFiles(options.maxOpenFiles())
        // By default, opening starts 15 threads for each family, although few files are read.
        .setMaxFileOpeningThreads(1)
        .setParanoidChecks(true)
        // Do not flush when closing. The store flushes explicitly before closing; tests that
        // simulate a crash do not.
        .setAvoidFlushDuringShutdown(true)
        // There is one writer.
        .setAllowConcurrentMemtableWrite(false)
        // Closing an iterator does not delete files on the thread of a reader.
        .setAvoidUnnecessaryBlockingIO(true)
        // Preallocating a table takes the size of a write buffer, which can fill a small volume.
        .setAllowFAllocate(false)
        .setBytesPerSync(BYTES_PER_SYNC)
        .setMaxManifestFileSize(MANIFEST_BYTES_MAX)
        .setManifestPreallocationSize(RocksDbOptions.MANIFEST_PREALLOCATION_BYTES)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(INFO_LOG_BYTES_MAX)
        .setKeepLogFileNum(INFO_LOG_COUNT_MAX)
        // Statistics are collected by a thread that keeps running during process exit and can crash
        // the process.
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
  }

  /**
   * Options for a family whose keys arrive in order, so only deletes make RocksDB rewrite its
   * files. All families share the cache and the filter.
   */
  ColumnFamilyOptions ordered() {
    return handles
        .own(delaying())
        .setTableFormatConfig(tableFormat)
        .setCompressionType(compression)
        .setDisableAutoCompactions(options.isOnSmallVolume())
        // The limit across all tables triggers first; this limit only must not be lower.
        .setWriteBufferSize(options.writeBufferBytes())
        .setMaxWriteBufferNumber(WRITE_BUFFER_COUNT_MAX)
        .setArenaBlockSize(ARENA_BLOCK_BYTES);
  }

  /**
   * Options for a family whose new files are soon merged with older files, and compressed then. On
   * a small volume the merge may have to wait.
   */
  ColumnFamilyOptions merged() {
    List<CompressionType> levels = new ArrayList<>(Collections.nCopies(LEVELS, compression));
    if (!options.isOnSmallVolume()) {
      levels.set(0, CompressionType.NO_COMPRESSION);
    }
    return ordered()
        .setCompressionPerLevel(levels)
        // RocksDB's defaults suit a write buffer of 64 MiB. With a small buffer, each few MiB of
        // new keys would rewrite 256 MiB.
        .setMaxBytesForLevelBase(4 * options.writeBufferBytes())
        .setTargetFileSizeBase(options.writeBufferBytes());
  }

  /** This option has no Java setter, and old RocksDB versions do not support it. */
  private static ColumnFamilyOptions delaying() {
    Properties properties = new Properties();
    properties.setProperty(
        "bottommost_file_compaction_delay", Long.toString(SETTLED_FILES_DELAY.toSeconds()));
    try (ConfigOptions config = new ConfigOptions().setIgnoreUnknownOptions(true)) {
      return Objects.requireNonNull(
          ColumnFamilyOptions.getColumnFamilyOptionsFromProps(config, properties),
          "RocksDB options");
    }
  }

  private BlockBasedTableConfig tableFormat() {
    LRUCache cache =
        handles.own(
            new LRUCache(
                options.blockCacheBytes(), CACHE_SHARD_BITS, false, CACHE_HIGH_PRIORITY_RATIO));
    Filter filter = handles.own(new BloomFilter(BLOOM_BITS_PER_KEY));
    BlockBasedTableConfig config = new BlockBasedTableConfig();
    TableFormat.pin(config::setFormatVersion, threshold -> config.setUniformCvThreshold(threshold));
    return config
        .setBlockSize(BLOCK_BYTES)
        .setBlockCache(cache)
        .setFilterPolicy(filter)
        // In the cache, so that its size bounds them too.
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        // Long keys make the index large. An unpartitioned index may not fit in the cache and would
        // be read and decompressed again on every lookup.
        .setIndexType(IndexType.kTwoLevelIndexSearch)

        // The same holds for the filter of a file with millions of small entries.
        .setPartitionFilters(true)
        .setMetadataBlockSize(INDEX_PART_BYTES)
        .setPinTopLevelIndexAndFilter(true)
        .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL);
  }
}
