package io.replistore.core.internal.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoreHasher;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Each thread that refills the block cache adds to the resident memory. */
class BlockCacheTest {
  private static final int REVISIONS = 20_000;
  private static final int ROWS = 4_000;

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

  @Test
  void reads_onAnotherThreadThanTheWriter_addNoBlockThemselves_butBecomeCached(
      @TempDir Path directory) throws Exception {
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT)) {
      CompletableFuture.runAsync(() -> writeRows(storage)).get();
      long before = cachedBytes(storage);
      try (StorageSnapshot snapshot = storage.snapshot()) {
        assertThat(countRows(snapshot)).isEqualTo(ROWS);
        assertThat(cachedBytes(storage)).as("after a range").isLessThan(before + (128 << 10));

        // Any get or seek may be sampled, so only the steps of a range are sure to miss the cache.
        assertThat(blocksRead(snapshot, () -> assertThat(countRows(snapshot)).isEqualTo(ROWS)))
            .isPositive();
        awaitCached(snapshot, () -> snapshot.get(Table.INDEX, row(ROWS / 4)));
        awaitCached(snapshot, () -> seek(snapshot, row(ROWS / 2)));
      }
    }
  }

  @Test
  void reads_ofTheWriter_fillTheCache(@TempDir Path directory) throws RocksDBException {
    try (OrderedStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT)) {
      writeRows(storage);
      try (StorageSnapshot snapshot = storage.snapshot()) {
        assertThat(countRows(snapshot)).isEqualTo(ROWS);
      }
      assertThat(cachedBytes(storage)).isGreaterThan(ROWS * 1_000L);
    }
  }

  private static void writeRows(OrderedStorage storage) {
    try (StorageBatch batch = storage.newBatch()) {
      for (int i = 0; i < ROWS; i++) {
        batch.put(Table.INDEX, row(i), new byte[1_000]);
      }
      storage.commit(batch);
    }
    storage.flush();
  }

  private static byte[] row(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static int countRows(StorageSnapshot snapshot) {
    int count = 0;
    try (StorageIterator rows = snapshot.iterator(Table.INDEX, row(0), null)) {
      for (; rows.isValid(); rows.next()) {
        count++;
      }
    }
    return count;
  }

  private static void seek(StorageSnapshot snapshot, byte[] key) {
    try (StorageIterator rows = snapshot.iterator(Table.INDEX, key, null)) {
      assertThat(rows.key()).isEqualTo(key);
    }
  }

  private static void awaitCached(StorageSnapshot snapshot, Runnable read) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> blocksRead(snapshot, read) == 0);
  }

  /** The number of blocks that {@code read} takes from files on the calling thread. */
  private static long blocksRead(StorageSnapshot snapshot, Runnable read) {
    RocksDB db = ((RocksDbSnapshot) snapshot).database().db();
    db.setPerfLevel(PerfLevel.ENABLE_COUNT);
    try {
      PerfContext counts = db.getPerfContext();
      counts.reset();
      read.run();
      return counts.getBlockReadCount();
    } finally {
      db.setPerfLevel(PerfLevel.DISABLE);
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
