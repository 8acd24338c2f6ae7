package io.replistore.core.storage.rocksdb;

import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.OrderedStorageContract;
import io.replistore.core.storage.StorageCheckpointContract;
import io.replistore.core.storage.StorageModelContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;

/** The storage contracts on disk. The other tests in this package cover disk-specific behavior. */
class RocksDbStorageTest {
  @Nested
  class Contract extends OrderedStorageContract {
    @Override
    protected OrderedStorage open(Path directory) {
      return RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
    }
  }

  @Nested
  class Checkpoints extends StorageCheckpointContract {
    @Override
    protected OrderedStorage open(Path directory) {
      return RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
    }
  }

  @Nested
  class Model extends StorageModelContract {
    @Override
    protected OrderedStorage open(Path directory) {
      return RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
    }
  }
}
