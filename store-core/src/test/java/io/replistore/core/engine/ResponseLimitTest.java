package io.replistore.core.engine;

import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.memory.InMemoryStorage;
import io.replistore.core.storage.rocksdb.RocksDbOptions;
import io.replistore.core.storage.rocksdb.RocksDbStorage;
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
