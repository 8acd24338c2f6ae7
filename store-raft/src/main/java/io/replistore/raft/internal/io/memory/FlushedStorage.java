package io.replistore.raft.internal.io.memory;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A storage on the heap that passes its content to a listener at each flush. */
final class FlushedStorage implements OrderedStorage {
  private final InMemoryStorage live;
  private final Consumer<InMemoryStorage> durable;

  /** Starts with a copy of {@code kept}; each flush passes the content to {@code durable}. */
  FlushedStorage(InMemoryStorage kept, Consumer<InMemoryStorage> durable) {
    this.live = kept.copy();
    this.durable = durable;
  }

  /** Synchronized, so that the copy of an earlier flush cannot replace that of a later one. */
  @Override
  public synchronized void flush() {
    durable.accept(live.copy());
  }

  @Override
  public void restore(Path checkpoint) {
    live.restore(checkpoint);
    flush();
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return live.get(table, key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return live.snapshot();
  }

  @Override
  public StorageBatch newBatch() {
    return live.newBatch();
  }

  @Override
  public void commit(StorageBatch batch) {
    live.commit(batch);
  }

  @Override
  public void checkpoint(Path directory) {
    live.checkpoint(directory);
  }

  @Override
  public long sizeBytes() {
    return live.sizeBytes();
  }

  @Override
  public void close() {
    live.close();
  }
}
