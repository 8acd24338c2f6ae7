package io.replistore.core.internal.store.storage.rocksdb;

import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** A RocksDB write batch. Holds a database reference until closed. Not thread-safe. */
final class RocksDbBatch implements StorageBatch {
  private final Path directory;
  private final RocksDatabase database;
  private final SerializedBatch heapBatch;

  /** Replaces {@link #heapBatch} at commit, or when an entry does not fit in the heap batch. */
  private @Nullable WriteBatch nativeBatch;

  private boolean closed;

  /** Takes over the caller's reference to {@code database}. */
  RocksDbBatch(Path directory, RocksDatabase database) {
    this.directory = directory;
    this.database = database;
    this.heapBatch = database.takeHeapBatch();
  }

  @Override
  public void put(Table table, byte[] key, byte[] value) {
    checkOpen();
    if (nativeBatch == null && heapBatch.hasSpaceFor(key.length + value.length)) {
      heapBatch.put(database.familyId(table), key, value);
      return;
    }
    try {
      nativeBatch().put(database.family(table), key, value);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory, e);
    }
  }

  @Override
  public void delete(Table table, byte[] key) {
    checkOpen();
    if (nativeBatch == null && heapBatch.hasSpaceFor(key.length)) {
      heapBatch.delete(database.familyId(table), key);
      return;
    }
    try {
      nativeBatch().delete(database.family(table), key);
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory, e);
    }
  }

  @Override
  public boolean isEmpty() {
    checkOpen();
    return nativeBatch == null && heapBatch.isEmpty();
  }

  private WriteBatch nativeBatch() {
    if (nativeBatch == null) {
      nativeBatch = heapBatch.toWriteBatch();
    }
    return nativeBatch;
  }

  void commit() {
    checkOpen();
    try {
      database.write(nativeBatch());
    } catch (RocksDBException e) {
      throw RocksDbFailures.of(directory, e);
    }
  }

  private void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the batch is closed");
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      if (nativeBatch != null) {
        nativeBatch.close();
      }
      database.release(heapBatch);
      database.uses().release();
    }
  }
}
