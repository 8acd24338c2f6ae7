package io.replistore.core.internal.engine;

import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;

/** Writes stored state for a store to load when it opens. */
final class StoredState {
  private StoredState() {}

  static void write(OrderedStorage storage, byte[] state) {
    put(storage, Table.META, StoreMeta.key(), state);
  }

  static void writeLease(OrderedStorage storage, long id, byte[] lease) {
    put(storage, Table.LEASES, LeaseCodec.key(id), lease);
  }

  private static void put(OrderedStorage storage, Table table, byte[] key, byte[] value) {
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(table, key, value);
      storage.commit(batch);
    }
  }
}
