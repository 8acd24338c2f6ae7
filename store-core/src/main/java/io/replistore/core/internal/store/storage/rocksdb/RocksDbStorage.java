package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.SortedRun;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Tables on disk in RocksDB: one column family per table, one write batch per commit, and no
 * write-ahead log, because the command log above this layer serves that purpose.
 *
 * <p>The storage should not be closed while reads are in progress, but doing so does not crash the
 * process: native memory is freed when the last reader finishes, and later calls throw {@link
 * StoreClosedException}.
 */
public final class RocksDbStorage implements OrderedStorage {
  private static final Log log = Slf4jLog.of(RocksDbStorage.class);

  /** How long closing and restoring wait for readers to finish. */
  private static final Duration READERS_TIMEOUT = Duration.ofSeconds(5);

  private final Path root;
  private final RocksDbOptions options;
  private final Duration readersTimeout;
  private final DatabaseDirectory directory;
  private final CacheFiller filler = new CacheFiller(this::fillCache);

  /** Replaced by a restore. Closing this database closes the storage. */
  private volatile RocksDatabase database;

  private RocksDbStorage(
      RocksDbOptions options,
      Duration readersTimeout,
      DatabaseDirectory directory,
      RocksDatabase database) {
    this.root = directory.root();
    this.options = options;
    this.readersTimeout = readersTimeout;
    this.directory = directory;
    this.database = database;
  }

  /**
   * Opens the storage in {@code directory}, or creates it. A restore that a crash interrupted is
   * completed or rolled back.
   *
   * @throws DataDirectoryInUseException if another storage is open there, in this process or
   *     another
   * @throws CorruptionException if the files are corrupt
   * @throws StorageException if they cannot be read or written, or if the native library cannot be
   *     loaded
   */
  public static RocksDbStorage open(Path directory, RocksDbOptions options) {
    return open(directory, options, READERS_TIMEOUT);
  }

  static RocksDbStorage open(Path directory, RocksDbOptions options, Duration readersTimeout) {
    NativeLibrary.load();
    Path root = directory.toAbsolutePath().normalize();
    try {
      DatabaseDirectory held = DatabaseDirectory.open(root);
      try {
        RocksDatabase database = RocksDatabase.open(held.live(), options, held.isNew());
        return new RocksDbStorage(options, readersTimeout, held, database).started();
      } catch (RocksDBException | IOException | RuntimeException | Error e) {
        held.close();
        throw e;
      }
    } catch (RocksDBException e) {
      throw RocksDbFailures.opening(root, e);
    } catch (IOException e) {
      throw RocksDbFailures.of(root, e);
    }
  }

  private RocksDbStorage started() {
    try {
      filler.start();
      return this;
    } catch (RuntimeException | Error e) {
      database.close();
      throw e;
    }
  }

  private void fillCache(Table table, byte[] key) {
    RocksDatabase current = database;
    if (!current.uses().tryAcquire()) {
      return;
    }
    try {
      current.db().get(current.family(table), key, new byte[0]);
    } catch (RocksDBException e) {
      log.debug("could not cache a block; its readers report the failure path={}", root, e);
    } finally {
      current.uses().release();
    }
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    RocksDatabase current = acquire();
    try {
      return current.db().get(current.family(table), key);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  @Override
  public StorageSnapshot snapshot() {
    return new RocksDbSnapshot(root, acquire(), filler);
  }

  @Override
  public StorageBatch newBatch() {
    return new RocksDbBatch(root, acquire());
  }

  @Override
  public void commit(StorageBatch batch) {
    RocksDatabase current = acquire();
    try {
      filler.onCommit();
      ((RocksDbBatch) batch).commit();
    } finally {
      current.uses().release();
    }
  }

  @Override
  public SortedRun newRun(Table table) {
    return new RocksDbRun(directory, acquire(), table);
  }

  @Override
  public void flush() {
    RocksDatabase current = acquire();
    try {
      current.flush();
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  @Override
  public void checkpoint(Path checkpoint) {
    RocksDatabase current = acquire();
    try {
      Checkpoints.create(current.db(), checkpoint, FileRetries.SYSTEM);
      DurableFiles.syncTree(checkpoint);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } catch (IOException e) {
      throw RocksDbFailures.of(checkpoint, e);
    } finally {
      current.uses().release();
    }
  }

  @Override
  public void verify(Path checkpoint) {
    try {
      DatabaseDirectory.verifyTables(checkpoint);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(checkpoint, e);
    } catch (IOException e) {
      throw RocksDbFailures.of(checkpoint, e);
    }
  }

  @Override
  public void restore(Path checkpoint) {
    RocksDatabase old = acquire();
    old.uses().release();
    try {
      directory.stage(checkpoint);
      checkStaged();
      closeDatabase(old);
      directory.swap();
      database = RocksDatabase.open(directory.live(), options, false);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(checkpoint, e);
    } catch (IOException e) {
      throw RocksDbFailures.of(checkpoint, e);
    }
  }

  /** Opens the staged database once, to detect corruption while the old database still exists. */
  private void checkStaged() throws RocksDBException {
    RocksDatabase.open(directory.next(), options, false).uses().close();
  }

  private void closeDatabase(RocksDatabase database) {
    database.close();
    if (!database.uses().awaitFreed(readersTimeout)) {
      throw database.isFlushing()
          ? new StorageException(
              "a flush of "
                  + root
                  + " has not ended within "
                  + readersTimeout.toSeconds()
                  + " s; check the volume",
              null)
          : new IllegalStateException("the storage is still being read");
    }
  }

  @Override
  public void reclaim(Table table) {
    RocksDatabase current = acquire();
    try {
      current.reclaim(table);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  /** The part of the files of {@code table} that is keys, if keys compress as values do. */
  public long keyBytes(Table table) {
    RocksDatabase current = acquire();
    try {
      return current.keyBytes(table);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  /**
   * Stops or resumes the background merges of {@code table}; {@link #reclaim} still works. One
   * thread at a time.
   */
  public void pauseMerges(Table table, boolean pauses) {
    RocksDatabase current = acquire();
    try {
      current.pauseMerges(table, pauses);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  @Override
  public long sizeBytes() {
    RocksDatabase current = acquire();
    try {
      return current.sizeBytes();
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  public long fileBytes(Table table) {
    RocksDatabase current = acquire();
    try {
      return current.fileBytes(table);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(root, e);
    } finally {
      current.uses().release();
    }
  }

  /** See {@link LiveFiles#findMissing}. Empty while this is closed or being restored. */
  public Optional<Path> missingFile() {
    RocksDatabase current = database;
    if (!current.uses().tryAcquire()) {
      return Optional.empty();
    }
    try {
      // This database has no write-ahead files to remember.
      RocksDB db = current.db();
      return new LiveFiles(directory.live())
          .findMissing(() -> db.getLiveFilesMetaData().stream().map(LiveFileMetaData::fileName));
    } finally {
      current.uses().release();
    }
  }

  /** Acquires a database reference, which the caller must release. */
  private RocksDatabase acquire() {
    RocksDatabase current = database;
    if (!current.uses().tryAcquire()) {
      throw new StoreClosedException();
    }
    return current;
  }

  @Override
  public void close() {
    database.close();
    boolean isFreed = database.uses().awaitFreed(readersTimeout);
    filler.close(isFreed ? readersTimeout : Duration.ZERO);
    if (!isFreed) {
      log.warn(
          "storage closed with reads in progress; native memory is freed when they finish path={}",
          root);
    }
    try {
      directory.close();
    } catch (IOException e) {
      throw RocksDbFailures.of(root, e);
    }
  }
}
