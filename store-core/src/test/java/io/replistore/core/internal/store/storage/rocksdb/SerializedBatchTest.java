package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

class SerializedBatchTest {
  /** Lengths on both sides of each boundary where the encoded length grows by a byte. */
  private static final int[] LENGTHS = {0, 1, 127, 128, 16_383, 16_384, 70_000};

  @TempDir private Path directory;

  @Test
  void toWriteBatch_matchesRocksDbsOwnEncoding() throws RocksDBException {
    RocksDatabase database = RocksDatabase.open(directory, RocksDbOptions.DEFAULT, true);
    SerializedBatch serialized = new SerializedBatch();
    try (WriteBatch expected = new WriteBatch()) {
      for (Table table : Table.values()) {
        ColumnFamilyHandle family = database.family(table);
        for (int length : LENGTHS) {
          byte[] key = new byte[length];
          byte[] value = new byte[LENGTHS[LENGTHS.length - 1] - length];
          expected.put(family, key, value);
          serialized.put(database.familyId(table), key, value);
          expected.delete(family, value);
          serialized.delete(database.familyId(table), value);
        }
      }
      try (WriteBatch actual = serialized.toWriteBatch()) {
        assertThat(actual.data()).isEqualTo(expected.data());
      }
    } finally {
      database.uses().close();
    }
  }

  @Test
  void clear_removesAllEarlierEntries() throws RocksDBException {
    RocksDB.loadLibrary();
    SerializedBatch used = new SerializedBatch();
    used.put(1, new byte[10_000], new byte[10_000]);
    used.clear();
    SerializedBatch fresh = new SerializedBatch();

    assertThat(used.isEmpty()).isTrue();
    used.delete(2, new byte[3]);
    fresh.delete(2, new byte[3]);
    try (WriteBatch actual = used.toWriteBatch();
        WriteBatch expected = fresh.toWriteBatch()) {
      assertThat(actual.data()).isEqualTo(expected.data());
    }
  }

  @Test
  void put_twoBatchesAtOnce_doNotMix() {
    byte[] one = {1};
    byte[] two = {2};
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT)) {
      storage.newBatch().close();
      try (StorageBatch first = storage.newBatch();
          StorageBatch second = storage.newBatch()) {
        first.put(Table.META, one, one);
        second.put(Table.META, two, two);
        storage.commit(first);
        assertThat(storage.get(Table.META, one)).isEqualTo(one);
        assertThat(storage.get(Table.META, two)).isNull();
        storage.commit(second);
        assertThat(storage.get(Table.META, two)).isEqualTo(two);
      }
    }
  }

  @Test
  void commit_moreThanFitsOnTheHeap_keepsAllEntriesInOrder() {
    byte[] last = ByteBuffer.allocate(Integer.BYTES).putInt(999).array();
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT)) {
      try (StorageBatch batch = storage.newBatch()) {
        for (int i = 0; i < 1_000; i++) {
          byte[] number = ByteBuffer.allocate(Integer.BYTES).putInt(i).array();
          batch.put(Table.INDEX, number, new byte[1_000]);
          batch.put(Table.META, new byte[1], number);
          batch.delete(Table.INDEX, ByteBuffer.allocate(Integer.BYTES).putInt(i - 1).array());
        }
        assertThat(batch.isEmpty()).isFalse();
        storage.commit(batch);
      }
      assertThat(storage.get(Table.META, new byte[1])).isEqualTo(last);
      assertThat(storage.get(Table.INDEX, last)).hasSize(1_000);
      assertThat(storage.get(Table.INDEX, new byte[Integer.BYTES])).isNull();
    }
  }
}
