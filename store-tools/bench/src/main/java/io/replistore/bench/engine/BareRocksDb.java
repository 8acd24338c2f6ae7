package io.replistore.bench.engine;

import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Plain RocksDB as a baseline: two column families, by number and by key, with the store's default
 * memory settings. No write-ahead log, as in the store.
 */
final class BareRocksDb implements AutoCloseable {
  static {
    RocksDB.loadLibrary();
  }

  private final ScratchDirectory directory = new ScratchDirectory();
  private final LRUCache cache = new LRUCache(RocksDbOptions.DEFAULT.blockCacheBytes());
  private final BloomFilter filter = new BloomFilter(10);
  private final ColumnFamilyOptions familyOptions =
      new ColumnFamilyOptions()
          .setTableFormatConfig(
              new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
  private final DBOptions options =
      new DBOptions()
          .setCreateIfMissing(true)
          .setCreateMissingColumnFamilies(true)
          .setAtomicFlush(true)
          .setDbWriteBufferSize(RocksDbOptions.DEFAULT.writeBufferBytes());
  private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
  private final List<ColumnFamilyHandle> families = new ArrayList<>();
  private final RocksDB db;

  /** Loads the native library, which a batch needs too. */
  static WriteBatch newBatch() {
    return new WriteBatch();
  }

  BareRocksDb() throws RocksDBException {
    db =
        RocksDB.open(
            options,
            directory.path().toString(),
            List.of(
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions),
                new ColumnFamilyDescriptor(new byte[] {'k'}, familyOptions)),
            families);
  }

  /** Adds an entry of each family to {@code batch}: the minimum work of a put. */
  void put(WriteBatch batch, byte[] number, byte[] key, byte[] value) throws RocksDBException {
    batch.put(families.get(0), number, value);
    batch.put(families.get(1), key, value);
  }

  void write(WriteBatch batch) throws RocksDBException {
    db.write(writeOptions, batch);
  }

  byte[] get(byte[] key) throws RocksDBException {
    return db.get(families.get(1), key);
  }

  RocksIterator iterator() {
    return db.newIterator(families.get(1));
  }

  /** Writes the whole data set and flushes it to disk. */
  void load() throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (int i = 0; i < Dataset.KEYS; i++) {
        put(batch, Numbers.bytes(i), Dataset.keyBytes(i), Dataset.valueBytes(i));
        if (batch.count() >= 1000) {
          write(batch);
          batch.clear();
        }
      }
      write(batch);
    }
    try (FlushOptions flush = new FlushOptions()) {
      db.flush(flush, families);
    }
  }

  @Override
  public void close() {
    families.forEach(ColumnFamilyHandle::close);
    db.close();
    writeOptions.close();
    options.close();
    familyOptions.close();
    filter.close();
    cache.close();
    directory.close();
  }
}
