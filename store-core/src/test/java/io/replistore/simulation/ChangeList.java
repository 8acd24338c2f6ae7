package io.replistore.simulation;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A batch that can be inspected, altered and rewritten. */
final class ChangeList implements StorageBatch {
  private final List<Change> changes = new ArrayList<>();

  /**
   * A change of one key.
   *
   * @param value the new value, or null if the key is removed
   */
  record Change(Table table, byte[] key, byte @Nullable [] value) {}

  List<Change> changes() {
    return changes;
  }

  @Override
  public void put(Table table, byte[] key, byte[] value) {
    changes.add(new Change(table, key, value));
  }

  @Override
  public void delete(Table table, byte[] key) {
    changes.add(new Change(table, key, null));
  }

  @Override
  public boolean isEmpty() {
    return changes.isEmpty();
  }

  @Override
  public void close() {}

  /** Commits {@code changes} to {@code storage}. */
  static void commit(OrderedStorage storage, List<Change> changes) {
    try (StorageBatch batch = storage.newBatch()) {
      for (Change change : changes) {
        byte[] value = change.value();
        if (value == null) {
          batch.delete(change.table(), change.key());
        } else {
          batch.put(change.table(), change.key(), value);
        }
      }
      storage.commit(batch);
    }
  }
}
