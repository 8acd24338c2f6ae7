package io.replistore.core.internal.frontend.scope;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.NamespaceSuite;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;

/** A namespace of the engine on RocksDB, with real threads. */
class RocksDbNamespaceTest extends NamespaceSuite {
  @TempDir Path directory;

  private final AtomicInteger number = new AtomicInteger();

  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    Path own = directory.resolve("store" + number.incrementAndGet());
    return LocalStore.open(
        RocksDbStorage.open(own, RocksDbOptions.DEFAULT), limits, Optional.empty());
  }
}
