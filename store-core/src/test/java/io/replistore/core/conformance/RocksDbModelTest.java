package io.replistore.core.conformance;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.conformance.ModelTest;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;

/** The engine on RocksDB matches the model, including after it is reopened. */
@NeedsManySeeds
class RocksDbModelTest extends ModelTest {
  @TempDir private Path directory;
  private Path last = Path.of("");

  @Override
  protected ReplicatedStore open(StoreLimits limits) {
    last = directory.resolve(UUID.randomUUID().toString());
    return reopen(limits);
  }

  @Override
  protected boolean isDurable() {
    return true;
  }

  @Override
  protected ReplicatedStore reopen(StoreLimits limits) {
    RocksDbStorage storage = RocksDbStorage.open(last, RocksDbOptions.DEFAULT);
    return LocalStore.open(storage, limits, Optional.empty());
  }
}
