package io.replistore.bench.engine;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.util.Optional;

/** Opens the engine over RocksDB as an application sees it, without replication. */
final class Stores {
  private Stores() {}

  static ReplicatedStore open(ScratchDirectory directory) {
    return LocalStore.open(
        RocksDbStorage.open(directory.path(), RocksDbOptions.DEFAULT),
        StoreLimits.DEFAULT,
        Optional.empty());
  }

  /** Puts the whole data set. */
  static void load(ReplicatedStore store) {
    for (int i = 0; i < Dataset.KEYS; i++) {
      store.kv().put(Dataset.key(i), Dataset.value(i));
    }
  }
}
