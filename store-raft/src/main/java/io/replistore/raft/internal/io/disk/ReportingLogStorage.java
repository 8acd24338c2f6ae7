package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.storage.rocksdb.LiveFiles;
import io.replistore.core.internal.store.storage.rocksdb.NativePaths;
import io.replistore.core.internal.store.storage.rocksdb.RecordFiles;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbFailures;
import io.replistore.core.internal.store.storage.rocksdb.TableFormat;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.LogEntryCorruptedException;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;

/**
 * The Raft log in RocksDB, extended to report the cause of failures, which jraft discards. jraft
 * would also treat an unreadable entry as absent, with term 0, and vote for a candidate with a
 * shorter log; so reading such an entry throws.
 */
class ReportingLogStorage extends RocksDBLogStorage {
  private final Path directory;
  private final LiveFiles files;
  private final RaftStorage.LogListener listener;

  private final LogTail tail = new LogTail();
  private volatile boolean isOpen;
  private volatile @Nullable RocksDBException writeError;
  private volatile long fileBytesMax = LogOptions.WAL_BYTES_MAX;

  ReportingLogStorage(String uri, RaftOptions options, RaftStorage.LogListener listener) {
    super(NativePaths.of(Path.of(uri)), options);
    this.directory = Path.of(uri);
    this.files = new LiveFiles(directory);
    this.listener = listener;
  }

  @Override
  protected BlockBasedTableConfig adjustTableFormat(BlockBasedTableConfig config) {
    TableFormat.pin(config::setFormatVersion, threshold -> config.setUniformCvThreshold(threshold));
    return config;
  }

  /** Called once RocksDB can safely read the files, and before opening changes them. */
  void beforeOpen() {}

  /** Verifies the whole log once, so that corruption is detected before the log is relied on. */
  @Override
  public boolean init(LogStorageOptions options) {
    RecordFiles.check(directory);
    beforeOpen();
    if (!super.init(options)) {
      return false;
    }
    try {
      LogOptions.afterOpen(database());
      database().verifyChecksum();
      findMissingOf(database()); // notes the write-ahead file
      isOpen = true;
      return true;
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory, e);
    }
  }

  /**
   * Empties the log and continues at {@code nextLogIndex}. jraft would delete and recreate the
   * database, and a crash in between would leave the member without a log. Here, each step leaves a
   * log that is consistent with the snapshot being installed.
   */
  @Override
  public boolean reset(long nextLogIndex) {
    return truncateSuffix(0) && truncatePrefix(nextLogIndex);
  }

  /**
   * Removes entries and their configurations in one write. jraft uses two, and after a crash in
   * between would continue with a configuration that is in no log.
   */
  @Override
  public boolean truncateSuffix(long lastIndexKept) {
    tail.clear();
    readLock().lock();
    try (WriteBatch batch = new WriteBatch()) {
      RocksDB database = database();
      byte[] from = getKeyBytes(lastIndexKept + 1);
      byte[] to = getKeyBytes(getLastLogIndex() + 1);
      batch.deleteRange(defaultHandle(), from, to);
      batch.deleteRange(confHandle(), from, to);
      database.write(writeOptions(), batch);
      return true;
    } catch (RocksDBException e) {
      listener.onFailure(RocksDbFailures.of(directory, e));
      return false;
    } finally {
      readLock().unlock();
    }
  }

  @Override
  public boolean truncatePrefix(long firstIndexKept) {
    tail.dropBefore(firstIndexKept);
    boolean isCut = super.truncatePrefix(firstIndexKept);
    if (!isCut) {
      listener.onFailure(writeFailure());
    }
    return isCut;
  }

  @Override
  public LogEntry getEntry(long index) {
    LogEntry recent = tail.get(index);
    return recent != null ? recent : super.getEntry(index);
  }

  @Override
  protected void onOpenFailure(RocksDBException cause) {
    throw RocksDbFailures.opening(directory, cause);
  }

  @Override
  protected byte[] getValueFromRocksDB(byte[] key) throws RocksDBException {
    listener.onReading(true);
    try {
      return super.getValueFromRocksDB(key);
    } catch (RocksDBException e) {
      listener.onFailure(RocksDbFailures.of(directory, e));
      throw new LogEntryCorruptedException("cannot read a Raft log entry", e);
    } finally {
      listener.onReading(false);
    }
  }

  @Override
  public int appendEntries(List<LogEntry> entries) {
    long began = System.nanoTime();
    int appended;
    listener.onSyncing(true);
    try {
      appended = super.appendEntries(entries);
    } finally {
      listener.onSyncing(false);
    }
    if (appended < entries.size()) {
      listener.onFailure(writeFailure());
    } else if (appended > 0) {
      entries.forEach(tail::add);
      listener.onSynced(System.nanoTime() - began);
    }
    return appended;
  }

  private Optional<Path> findMissingOf(RocksDB database) {
    return files.findMissing(
        () -> database.getLiveFilesMetaData().stream().map(LiveFileMetaData::fileName));
  }

  /** See {@link LiveFiles#findMissing}. Empty unless the log is open. */
  Optional<Path> missingFile() {
    if (!isOpen || !readLock().tryLock()) {
      return Optional.empty();
    }
    try {
      RocksDB database = db();
      return database == null ? Optional.empty() : findMissingOf(database);
    } finally {
      readLock().unlock();
    }
  }

  /** See {@link Volume#logEntriesExceed}. */
  boolean entriesExceed(long bytes) {
    readLock().lock();
    try {
      RocksDB database = db();
      if (database == null) {
        return false;
      }
      try (ReadOptions all = new ReadOptions().setTotalOrderSeek(true);
          RocksIterator entries = database.newIterator(defaultHandle(), all)) {
        long left = bytes;
        entries.seek(getKeyBytes(getFirstLogIndex()));
        for (; entries.isValid() && left >= 0; entries.next()) {
          left -= entries.value().length;
        }
        entries.status();
        return left < 0;
      }
    } catch (RocksDBException e) {
      StoreException failure = RocksDbFailures.of(directory, e);
      listener.onFailure(failure);
      throw failure;
    } finally {
      readLock().unlock();
    }
  }

  /** See {@link Volume#limitLogFiles}. Ignores small changes, because each change writes a file. */
  void limitFiles(long bytes) {
    long limit = Math.min(bytes, LogOptions.WAL_BYTES_MAX);
    if (Math.abs(limit - fileBytesMax) < fileBytesMax / 4 || !isOpen || !readLock().tryLock()) {
      return;
    }
    try {
      RocksDB database = db();
      if (database != null) {
        LogOptions.limitFiles(database, limit);
        fileBytesMax = limit;
      }
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory, e);
    } finally {
      readLock().unlock();
    }
  }

  @Override
  protected void onWriteFailure(RocksDBException cause) {
    writeError = cause;
  }

  private StoreException writeFailure() {
    RocksDBException cause = writeError;
    // A write that was rejected as invalid is no evidence of damaged files.
    return cause == null
            || cause.getStatus() == null
            || cause.getStatus().getCode() == Status.Code.InvalidArgument
        ? new StorageException("cannot write the Raft log: " + directory, cause)
        : RocksDbFailures.of(directory, cause);
  }

  private RocksDB database() {
    RocksDB database = db();
    if (database == null) {
      throw new IllegalStateException("the log is not open");
    }
    return database;
  }
}
