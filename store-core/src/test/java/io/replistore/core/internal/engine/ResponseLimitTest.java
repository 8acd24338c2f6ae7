package io.replistore.core.internal.engine;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

class ResponseLimitTest {
  @Nested
  class InMemory extends ResponseLimitContract {
    @Override
    OrderedStorage newStorage() {
      return new InMemoryStorage();
    }
  }

  @Nested
  class OnDisk extends ResponseLimitContract {
    @TempDir Path directory;

    @Override
    OrderedStorage newStorage() {
      return RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT);
    }
  }
}
