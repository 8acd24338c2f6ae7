package io.replistore.core.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.mvcc.Compactor;
import io.replistore.core.mvcc.MvccStore;
import io.replistore.core.mvcc.MvccWriter;
import io.replistore.core.mvcc.NoCommitListener;
import io.replistore.core.mvcc.StateCopy;
import io.replistore.core.mvcc.StoreHasher;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.Table;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** Background work that refills the block cache makes the resident memory grow with each run. */
class BlockCacheTest {
  private static final int REVISIONS = 20_000;

  @Test
  void hashAndCompaction_readTheWholeHistory_doNotFillTheCache(@TempDir Path directory)
      throws RocksDBException {
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
        MvccStore store = new MvccStore(storage, new NoCommitListener(), 1 << 20)) {
      writeHistory(store);
      long limit = cachedBytes(storage) + (128 << 10);

      try (StateCopy copy = store.copy()) {
        assertThat(StoreHasher.hash(copy, store.revision(), () -> {})).isNotZero();
      }
      assertThat(cachedBytes(storage)).as("after the hash").isLessThan(limit);

      try (MvccWriter writer = store.newWriter()) {
        writer.compact(store.revision());
        writer.commit(REVISIONS + 1, 1);
      }
      new Compactor(store, Runnable::run).start();
      assertThat(store.meta().compactedRevision()).isEqualTo(store.revision());
      assertThat(cachedBytes(storage)).as("after the compaction").isLessThan(limit);
    }
  }

  private static void writeHistory(MvccStore store) {
    for (int index = 1; index <= REVISIONS; index++) {
      try (MvccWriter writer = store.newWriter()) {
        Bytes key = Bytes.utf8("key-" + index % 100);
        writer.put(key, Bytes.utf8("value"), LeaseId.NONE, writer.latest(key));
        writer.endRequest();
        writer.commit(index, 1);
      }
    }
    store.flush();
  }

  private static long cachedBytes(OrderedStorage storage) throws RocksDBException {
    try (RocksDbSnapshot snapshot = (RocksDbSnapshot) storage.snapshot()) {
      RocksDatabase database = snapshot.database();
      return database
          .db()
          .getLongProperty(database.family(Table.INDEX), "rocksdb.block-cache-usage");
    }
  }
}
