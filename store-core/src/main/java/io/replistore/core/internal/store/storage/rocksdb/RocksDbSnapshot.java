package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.core.internal.common.util.RefCount;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbIterator.Mode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Holder;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * A RocksDB snapshot. Holds a database reference until the snapshot and all its iterators are
 * closed.
 */
final class RocksDbSnapshot implements StorageSnapshot {
  private final RefCount uses = new RefCount(this::free);
  private final Path directory;
  private final RocksDatabase database;
  private final Snapshot snapshot;
  private final CacheFiller filler;
  private final ReadOptions filling;
  private final ReadOptions notFilling;

  /** Takes over the caller's reference to {@code database}. */
  RocksDbSnapshot(Path directory, RocksDatabase database, CacheFiller filler) {
    this.directory = directory;
    this.database = database;
    this.snapshot = database.db().getSnapshot();
    this.filler = filler;
    this.filling = new ReadOptions().setSnapshot(snapshot);
    this.notFilling = new ReadOptions(filling).setFillCache(false);
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    acquire();
    try {
      ColumnFamilyHandle family = database.family(table);
      boolean fills = filler.isWriter();
      ReadOptions readOptions = readOptions(fills);
      boolean isSampled = !fills && CacheFiller.isSampled();
      // Lookups in these tables often miss. On a miss, `get` throws an exception inside the native
      // code, which costs more than the lookup. A sample needs to know whether the block is cached.
      if (table == Table.INDEX || table == Table.LEASES || isSampled) {
        Holder<byte[]> value = new Holder<>();
        if (!database.db().keyMayExist(family, readOptions, key, value)) {
          return null;
        }
        byte[] inMemory = value.getValue();
        if (inMemory != null && inMemory.length > 0) { // empty if the value is only on disk
          return inMemory;
        }
      }
      if (isSampled) {
        filler.repeat(table, key);
      }
      return database.db().get(family, readOptions, key);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory, e);
    } finally {
      uses.release();
    }
  }

  @Override
  public StorageIterator iterator(Table table, byte[] from, byte @Nullable [] to) {
    return open(table, from, to, Mode.ASCENDING);
  }

  @Override
  public StorageIterator scan(Table table, byte[] from, byte @Nullable [] to) {
    return open(table, from, to, Mode.SCAN);
  }

  @Override
  public StorageIterator descendingIterator(Table table, byte[] from, byte[] to) {
    return open(table, from, to, Mode.DESCENDING);
  }

  private StorageIterator open(Table table, byte[] from, byte @Nullable [] to, Mode mode) {
    acquire();
    try {
      return new RocksDbIterator(this, table, from, to, mode);
    } catch (RuntimeException | Error e) {
      uses.release();
      throw e;
    }
  }

  private void acquire() {
    if (!uses.tryAcquire()) {
      throw new IllegalStateException("the snapshot is closed");
    }
  }

  /** The reference count. An iterator releases its reference when it is closed. */
  RefCount uses() {
    return uses;
  }

  Path directory() {
    return directory;
  }

  RocksDatabase database() {
    return database;
  }

  CacheFiller filler() {
    return filler;
  }

  ReadOptions readOptions(boolean fillsCache) {
    return fillsCache ? filling : notFilling;
  }

  @Override
  public void close() {
    uses.close();
  }

  private void free() {
    filling.close();
    notFilling.close();
    database.db().releaseSnapshot(snapshot);
    database.uses().release();
  }
}
