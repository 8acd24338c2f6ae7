package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.OrderedStorageContract;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageCheckpointContract;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageModelContract;
import io.replistore.core.internal.store.storage.Table;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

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

  @Test
  void iterator_beginsWithASeek_stepsOverNoLeadingTombstones(@TempDir Path directory) {
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT)) {
      try (StorageBatch batch = storage.newBatch()) {
        for (byte key = 0; key < 100; key++) {
          batch.delete(Table.INDEX, new byte[] {key});
        }
        batch.put(Table.INDEX, new byte[] {100}, new byte[] {1});
        storage.commit(batch);
      }
      assertThat(tombstonesSkipped(storage, at -> {})).isEqualTo(100);
      assertThat(tombstonesSkipped(storage, at -> at.seek(new byte[] {100}))).isZero();
    }
  }

  @Test
  void reclaim_closeOvertakesIt_throwsInsteadOfMerging(@TempDir Path directory) {
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
        RocksDbSnapshot user = (RocksDbSnapshot) storage.snapshot()) {
      RocksDatabase database = user.database();

      database.close();

      assertThatThrownBy(() -> database.reclaim(Table.INDEX))
          .isInstanceOf(StoreClosedException.class);
    }
  }

  private static long tombstonesSkipped(OrderedStorage storage, Consumer<StorageIterator> first) {
    try (RocksDbSnapshot snapshot = (RocksDbSnapshot) storage.snapshot()) {
      RocksDB db = snapshot.database().db();
      db.setPerfLevel(PerfLevel.ENABLE_COUNT);
      db.getPerfContext().reset();
      try (StorageIterator at = snapshot.iterator(Table.INDEX, new byte[0], null)) {
        first.accept(at);
        assertThat(at.key()).containsExactly(100);
      }
      return db.getPerfContext().getInternalDeleteSkippedCount();
    }
  }
}
