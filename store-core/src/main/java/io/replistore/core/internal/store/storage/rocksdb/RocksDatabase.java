package io.replistore.core.internal.store.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.common.util.RefCount;
import io.replistore.core.internal.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** An open database and its native memory, which is freed when the last reference is released. */
final class RocksDatabase {
  private final RefCount uses;
  private final RocksDB db;
  private final Map<Table, ColumnFamilyHandle> families;
  private final Map<Table, Integer> familyIds = new EnumMap<>(Table.class);
  private final List<ColumnFamilyHandle> allFamilies;
  private final DBOptions dbOptions;
  private final Map<Table, ColumnFamilyOptions> familyOptions;
  private final WriteOptions writeOptions;
  private final FlushOptions flushOptions;
  private final AtomicReference<@Nullable SerializedBatch> idleBatch = new AtomicReference<>();

  private final Set<Table> paused;
  private final AtomicInteger flushes = new AtomicInteger();
  private volatile boolean isReclaiming;
  private volatile boolean closed;

  private RocksDatabase(
      NativeHandles handles,
      RocksDB db,
      List<ColumnFamilyHandle> allFamilies,
      DBOptions dbOptions,
      Map<Table, ColumnFamilyOptions> familyOptions,
      boolean pausesMerges) {
    this.paused = pausesMerges ? EnumSet.allOf(Table.class) : EnumSet.noneOf(Table.class);
    this.dbOptions = dbOptions;
    this.familyOptions = familyOptions;
    this.uses = new RefCount(handles::close);
    this.db = db;
    this.allFamilies = allFamilies;
    this.families = byTable(allFamilies);
    this.families.forEach((table, family) -> familyIds.put(table, family.getID()));
    // The command log above this layer is the write-ahead log.
    this.writeOptions = handles.own(new WriteOptions().setDisableWAL(true));
    this.flushOptions = handles.own(new FlushOptions().setWaitForFlush(true));
  }

  static RocksDatabase open(Path directory, RocksDbOptions options, boolean create)
      throws RocksDBException {
    RecordFiles.check(directory);
    try {
      return open(directory, options, create, CompressionType.LZ4_COMPRESSION);
    } catch (RocksDBException e) {
      if (!RocksDbFailures.isCompressionMissing(e)) {
        throw e;
      }
      return open(directory, options, create, CompressionType.NO_COMPRESSION);
    }
  }

  static RocksDatabase open(
      Path directory, RocksDbOptions options, boolean create, CompressionType compression)
      throws RocksDBException {
    NativeHandles handles = new NativeHandles();
    try {
      RocksTuning tuning = new RocksTuning(options, compression, handles);
      ColumnFamilyOptions ordered = tuning.ordered();
      Map<Table, ColumnFamilyOptions> familyOptions = familyOptions(ordered, tuning.merged());
      DBOptions dbOptions = tuning.database().setCreateIfMissing(create);
      List<ColumnFamilyHandle> families = new ArrayList<>();
      RocksDB db =
          handles.own(
              RocksDB.open(
                  dbOptions,
                  NativePaths.of(directory),
                  descriptors(ordered, familyOptions),
                  families));
      families.forEach(handles::own);
      return new RocksDatabase(
          handles, db, families, dbOptions, familyOptions, options.isOnSmallVolume());
    } catch (RocksDBException | RuntimeException | Error e) {
      handles.close();
      throw e;
    }
  }

  private static Map<Table, ColumnFamilyOptions> familyOptions(
      ColumnFamilyOptions ordered, ColumnFamilyOptions merged) {
    Map<Table, ColumnFamilyOptions> options = new EnumMap<>(Table.class);
    for (Table table : Table.values()) {
      options.put(table, table == Table.REVISIONS ? ordered : merged);
    }
    return options;
  }

  /** The default family, which RocksDB requires but we do not use, then one family per table. */
  private static List<ColumnFamilyDescriptor> descriptors(
      ColumnFamilyOptions unused, Map<Table, ColumnFamilyOptions> familyOptions) {
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, unused));
    familyOptions.forEach((table, options) ->
        descriptors.add(new ColumnFamilyDescriptor(table.familyName().getBytes(UTF_8), options)));
    return descriptors;
  }

  private static Map<Table, ColumnFamilyHandle> byTable(List<ColumnFamilyHandle> all) {
    Map<Table, ColumnFamilyHandle> families = new EnumMap<>(Table.class);
    int next = 1; // the default family is first
    for (Table table : Table.values()) {
      families.put(table, all.get(next++));
    }
    return families;
  }

  /** The reference count. The methods below may be called only while holding a reference. */
  RefCount uses() {
    return uses;
  }

  RocksDB db() {
    return db;
  }

  ColumnFamilyHandle family(Table table) {
    return Objects.requireNonNull(families.get(table), "a family for each table");
  }

  /** The family's ID in a {@link SerializedBatch}, cached to avoid a native call. */
  int familyId(Table table) {
    return Objects.requireNonNull(familyIds.get(table), "a family for each table");
  }

  /** An empty heap batch, to be returned with {@link #release}. */
  SerializedBatch takeHeapBatch() {
    SerializedBatch idle = idleBatch.getAndSet(null);
    return idle == null ? new SerializedBatch() : idle;
  }

  /** Keeps {@code batch} for reuse; the next batch rarely needs a larger buffer. */
  void release(SerializedBatch batch) {
    batch.clear();
    idleBatch.set(batch);
  }

  void write(WriteBatch batch) throws RocksDBException {
    db.write(writeOptions, batch);
  }

  /** The options for writing files of {@code table}. The caller closes them. */
  Options fileOptions(Table table) {
    return new Options(
        dbOptions, Objects.requireNonNull(familyOptions.get(table), "options for each table"));
  }

  /** Ingests table files whose key range overlaps no other key in {@code table}. */
  void ingest(Table table, List<String> files) throws RocksDBException {
    try (IngestExternalFileOptions options = new IngestExternalFileOptions().setMoveFiles(true)) {
      db.ingestExternalFile(family(table), files, options);
    }
  }

  void flush() throws RocksDBException {
    flushes.incrementAndGet();
    try {
      db.flush(flushOptions, allFamilies);
    } finally {
      flushes.decrementAndGet();
    }
  }

  /** Needs no reference. */
  boolean isFlushing() {
    return flushes.get() > 0;
  }

  /**
   * Includes the last level, where files keep what a reader still needed when they were written.
   */
  void reclaim(Table table) throws RocksDBException {
    isReclaiming = true;
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      requireOpen(); // A close before this point has found nothing to abort.
      options
          .setExclusiveManualCompaction(false)
          .setBottommostLevelCompaction(
              CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
      db.compactRange(family(table), null, null, options);
    } catch (RocksDBException e) {
      requireOpen(); // An aborted merge is not a failure of the storage.
      throw e;
    } finally {
      isReclaiming = false;
    }
  }

  private void requireOpen() {
    if (closed) {
      throw new StoreClosedException();
    }
  }

  /** Does nothing without a change, because each change writes a file. One thread at a time. */
  void pauseMerges(Table table, boolean pauses) throws RocksDBException {
    if (pauses ? paused.add(table) : paused.remove(table)) {
      db.setOptions(
          family(table),
          MutableColumnFamilyOptions.builder().setDisableAutoCompactions(pauses).build());
    }
  }

  /** Rejects new users, and aborts {@link #reclaim}, which can take minutes. Needs no reference. */
  void close() {
    closed = true;
    if (isReclaiming && uses.tryAcquire()) {
      try {
        db.cancelAllBackgroundWork(false);
      } finally {
        uses.release();
      }
    }
    uses.close();
  }

  /** The size on disk plus the size of the memtables. */
  long sizeBytes() throws RocksDBException {
    long bytes = 0;
    for (Table table : Table.values()) {
      bytes +=
          fileBytes(table) + db.getLongProperty(family(table), "rocksdb.cur-size-all-mem-tables");
    }
    return bytes;
  }

  long keyBytes(Table table) throws RocksDBException {
    double bytes = 0;
    for (TableProperties file : db.getPropertiesOfAllTables(family(table)).values()) {
      double keys = (double) file.getRawKeySize();
      bytes += file.getDataSize() * keys / Math.max(1, keys + file.getRawValueSize());
    }
    return (long) bytes;
  }

  long fileBytes(Table table) throws RocksDBException {
    return db.getLongProperty(family(table), "rocksdb.total-sst-files-size");
  }
}
