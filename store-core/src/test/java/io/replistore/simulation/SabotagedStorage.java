package io.replistore.simulation;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.simulation.ChangeList.Change;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The storage of a member with a {@link Sabotage}. */
final class SabotagedStorage implements OrderedStorage {
  private final OrderedStorage storage;
  private final Sabotage sabotage;

  SabotagedStorage(OrderedStorage storage, Sabotage sabotage) {
    this.storage = storage;
    this.sabotage = sabotage;
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return storage.get(table, key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return sabotage.onRead(storage.snapshot());
  }

  @Override
  public StorageBatch newBatch() {
    return new ChangeList();
  }

  @Override
  public void commit(StorageBatch batch) {
    ChangeList.commit(storage, sabotage.onCommit(((ChangeList) batch).changes()));
  }

  @Override
  public void flush() {
    if (sabotage.isFlushed()) {
      storage.flush();
    }
  }

  @Override
  public void checkpoint(Path directory) {
    storage.checkpoint(directory);
  }

  @Override
  public void restore(Path checkpoint) {
    List<Change> before = content(storage);
    storage.restore(checkpoint);
    sabotage.onRestored(storage, before);
  }

  /** The whole content of {@code storage}, as a list of changes. */
  static List<Change> content(OrderedStorage storage) {
    ChangeList all = new ChangeList();
    try (StorageSnapshot snapshot = storage.snapshot()) {
      for (Table table : Table.values()) {
        try (StorageIterator i = snapshot.iterator(table, new byte[0], null)) {
          for (; i.isValid(); i.next()) {
            all.put(table, i.key(), i.value());
          }
        }
      }
    }
    return all.changes();
  }

  @Override
  public long sizeBytes() {
    return storage.sizeBytes();
  }

  @Override
  public void close() {
    storage.close();
  }
}
