package io.replistore.raft.internal.io.disk;

import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.storage.rocksdb.NativeLibrary;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;

/**
 * The RocksDB options for the logs of all members in this JVM, chosen to use little memory. jraft
 * has one set of options for the whole JVM, so they cannot differ between members, and are never
 * released. Other libraries are not affected, because we ship our own copy of jraft.
 */
final class LogOptions {
  private static final long MIB = 1L << 20;

  /** The size of a write buffer. Two column families have up to two each; one is rarely used. */
  private static final long WRITE_BUFFER_BYTES =
      MemoryBudget.ofMember(OptionalLong.empty()).logBytes() / 3;

  static final long WAL_BYTES_MAX = 64 * MIB;
  private static final long FIRST_PREALLOCATION_BYTES = 256 * 1024;
  private static final long BLOCK_BYTES = 16 * 1024;
  private static final int INFO_FILES_MAX = 2;
  private static final long INFO_FILE_BYTES_MAX = MIB;

  static {
    NativeLibrary.load();
    StorageOptionsFactory.registerRocksDBOptions(
        RocksDBLogStorage.class,
        recovering()
            .setCreateIfMissing(true)
            .setCreateMissingColumnFamilies(true)
            .setMaxOpenFiles(256)
            .setMaxFileOpeningThreads(1)
            .setMaxTotalWalSize(FIRST_PREALLOCATION_BYTES) // until afterOpen
            .setManifestPreallocationSize(RocksDbOptions.MANIFEST_PREALLOCATION_BYTES)
            .setKeepLogFileNum(INFO_FILES_MAX)
            .setMaxLogFileSize(INFO_FILE_BYTES_MAX)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            // Statistics are collected by a thread that runs on during process exit and can crash
            // the process.
            .setStatsDumpPeriodSec(0)
            .setStatsPersistPeriodSec(0));
    StorageOptionsFactory.registerRocksDBColumnFamilyOptions(
        RocksDBLogStorage.class,
        new ColumnFamilyOptions()
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setMaxWriteBufferNumber(2)
            .setLevel0FileNumCompactionTrigger(4)
            .setTargetFileSizeBase(WRITE_BUFFER_BYTES)
            .setMaxBytesForLevelBase(4 * WRITE_BUFFER_BYTES)
            .setCompactionStyle(CompactionStyle.LEVEL)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setForceConsistencyChecks(true));
    StorageOptionsFactory.registerRocksDBTableFormatConfig(
        RocksDBLogStorage.class,
        // The log is read sequentially and mostly from memory, so the log needs no cache.
        // ReportingLogStorage pins the format, because jraft copies only some of these options.
        new BlockBasedTableConfig().setBlockSize(BLOCK_BYTES).setNoBlockCache(true));
  }

  private LogOptions() {}

  /**
   * The crash recovery options for a log, and no others. An incomplete record at the end of the
   * last write-ahead file is dropped: that record was being written during the crash and was not
   * acknowledged. Everything else was acknowledged, so the log cannot be opened if any other record
   * is missing or unreadable.
   */
  private static DBOptions recovering() {
    // By default RocksDB tolerates a truncated tail in every file. This tracks the older files'
    // sizes.
    Properties options = new Properties();
    options.setProperty("track_and_verify_wals_in_manifest", "true");
    return Objects.requireNonNull(DBOptions.getDBOptionsFromProps(options), "RocksDB options")
        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
  }

  /**
   * Lifts the limit on write-ahead files with which {@code log} was opened. RocksDB preallocates
   * each such file in steps of that limit or of a write buffer, whichever was smaller at the file's
   * creation. So a log with few entries stays small. Without any preallocation, syncing 4 KiB takes
   * 10 % longer on ext4.
   */
  static void afterOpen(RocksDB log) throws RocksDBException {
    limitFiles(log, WAL_BYTES_MAX);
  }

  /** Flushes {@code log} whenever its write-ahead files reach {@code bytes}. */
  static void limitFiles(RocksDB log, long bytes) throws RocksDBException {
    log.setDBOptions(MutableDBOptions.builder().setMaxTotalWalSize(bytes).build());
  }

  /** Registers the options with jraft on the first call. */
  static void register() {
    // Calling this method initializes the class, which registers the options.
  }
}
