package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Keys so long that a table file's index does not fit in the cache. */
class LongKeysTest {
  private static final RocksDbOptions OPTIONS = new RocksDbOptions(1 << 20, 4 << 20, 2, 64);
  private static final int KEYS = 4_000;
  private static final int KEY_BYTES = 2_000;

  /** This many keys in a row differ only at their ends, as the versions of one key do. */
  private static final int SIBLINGS = 4;

  @TempDir private Path directory;
  private RocksDatabase database;
  private ColumnFamilyHandle family;

  @BeforeEach
  void load() throws RocksDBException {
    NativeLibrary.load();
    database = RocksDatabase.open(directory, OPTIONS, true);
    family = database.family(Table.INDEX);
    // Two overlapping files are compacted into new ones, whose index need not stay in the cache.
    put(0);
    put(1);
    database.db().compactRange(family);
  }

  private void put(int first) throws RocksDBException {
    for (int i = first; i < KEYS; i += 2) {
      try (WriteBatch batch = new WriteBatch()) {
        batch.put(family, key(i), new byte[300]);
        database.write(batch);
      }
    }
    database.flush();
  }

  private static byte[] key(int number) {
    byte[] key = new byte[KEY_BYTES];
    new Random(number / SIBLINGS).nextBytes(key);
    ByteBuffer.wrap(key).putInt(0, number / SIBLINGS).putInt(KEY_BYTES - Integer.BYTES, number);
    return key;
  }

  @AfterEach
  void close() {
    database.db().setPerfLevel(PerfLevel.DISABLE);
    database.uses().close();
  }

  @Test
  void get_oneKeyAfterTheOther_doesNotReadTheIndexForEach() throws RocksDBException {
    RocksDB db = database.db();
    db.setPerfLevel(PerfLevel.ENABLE_COUNT);
    PerfContext counts = db.getPerfContext();
    counts.reset();
    for (int i = 0; i < KEYS; i++) {
      assertThat(db.get(family, key(i))).isNotNull();
    }
    assertThat(counts.getBlockReadCount()).isPositive();
    assertThat(counts.getIndexBlockReadCount()).isLessThan(KEYS / 20);
  }
}
