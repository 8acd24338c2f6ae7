package io.replistore.core.testing;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A storage on the heap that installs the leader's data as a snapshot, without any file. */
final class SnapshotStorage implements OrderedStorage {
  private final Supplier<InMemoryStorage> leaderData;
  private volatile InMemoryStorage data;

  SnapshotStorage(InMemoryStorage data, Supplier<InMemoryStorage> leaderData) {
    this.data = data;
    this.leaderData = leaderData;
  }

  InMemoryStorage copy() {
    return data.copy();
  }

  /** Takes a copy of the leader's data, and ignores {@code checkpoint}. */
  @Override
  public void restore(Path checkpoint) {
    data = leaderData.get();
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return data.get(table, key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return data.snapshot();
  }

  @Override
  public StorageBatch newBatch() {
    return data.newBatch();
  }

  @Override
  public void commit(StorageBatch batch) {
    data.commit(batch);
  }

  @Override
  public void flush() {
    data.flush();
  }

  @Override
  public void checkpoint(Path directory) {
    data.checkpoint(directory);
  }

  @Override
  public long sizeBytes() {
    return data.sizeBytes();
  }

  /** Keeps the data, as a disk does, for the next run of the process. */
  @Override
  public void close() {}
}
