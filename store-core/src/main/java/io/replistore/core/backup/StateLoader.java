package io.replistore.core.backup;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.LimitExceededException;
import io.replistore.core.backup.format.BackedUpLease;
import io.replistore.core.backup.format.KeyVersion;
import io.replistore.core.codec.HistoryCodec;
import io.replistore.core.codec.LatestCodec;
import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.codec.RecordCodec;
import io.replistore.core.codec.RevisionCodec;
import io.replistore.core.codec.StoreMeta;
import io.replistore.core.codec.StoreSize;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.SortedRun;
import io.replistore.core.storage.StorageBatch;
import io.replistore.core.storage.StorageIterator;
import io.replistore.core.storage.StorageSnapshot;
import io.replistore.core.storage.Table;
import java.util.Arrays;

/**
 * Writes leases and keys into an empty storage, in the layout that a store expects on open. Not
 * thread-safe, except that a second thread may call {@link #hasLease} and {@link #addHistory}.
 */
final class StateLoader implements AutoCloseable {
  /** Up to 256 KiB, a RocksDB batch is built without a native call per entry. */
  private static final long BATCH_BYTES_MAX = 200 << 10;

  private final OrderedStorage storage;
  private final StoreLimits limits;
  private final long expectedBytes;
  private final long index;

  /** The part of the index with the newest versions. */
  private final SortedRun latest;

  /** The part of the index with all versions. */
  private final SortedRun history;

  private StorageBatch batch;
  private long batchBytes;
  private StoreSize size = StoreSize.EMPTY;

  /**
   * Loads into {@code storage}, within {@code limits}.
   *
   * @param latest a run of the index, which the caller closes
   * @param history a second such run
   * @param expectedBytes the estimated total size; used only in the error if the quota is exceeded
   * @param index the log index of the resulting state
   */
  StateLoader(
      OrderedStorage storage,
      SortedRun latest,
      SortedRun history,
      StoreLimits limits,
      long expectedBytes,
      long index) {
    this.storage = storage;
    this.latest = latest;
    this.history = history;
    this.expectedBytes = expectedBytes;
    this.limits = limits;
    this.index = index;
    this.batch = storage.newBatch();
  }

  /** Makes what was added so far visible. */
  void commit() {
    storage.commit(batch);
    batch.close();
    batch = storage.newBatch();
    batchBytes = 0;
  }

  private void put(Table table, byte[] key, byte[] value) {
    batch.put(table, key, value);
    batchBytes += key.length + value.length;
  }

  private void commitIfFull() {
    if (batchBytes >= BATCH_BYTES_MAX) {
      commit();
    }
  }

  void addLease(BackedUpLease lease) {
    check("leaseTtlMax", lease.ttlMillis(), limits.leaseTtlMax().toMillis());
    put(Table.LEASES, LeaseCodec.key(lease.id()), RevisionJump.renewed(lease.ttlMillis(), index));
    size = size.withLeases(1);
    commitIfFull();
  }

  /** Whether the lease was added and committed. */
  boolean hasLease(long id) {
    return storage.get(Table.LEASES, LeaseCodec.key(id)) != null;
  }

  /**
   * Adds a live key. Its lease, if any, must already exist, and keys must be added in order. {@link
   * #addHistory} must also be called for each key.
   */
  void add(KeyVersion entry) {
    Bytes key = entry.key();
    Bytes value = entry.value();
    check("keyBytesMax", key.length(), limits.keyBytesMax());
    check("valueBytesMax", value.length(), limits.valueBytesMax());
    long mod = entry.mod();
    int sub = entry.sub();
    long create = entry.create();
    long version = entry.version();
    long lease = entry.lease();
    put(
        Table.REVISIONS,
        RevisionCodec.encode(mod, sub),
        RecordCodec.encodePut(0, key, create, version, lease, value));
    latest.put(LatestCodec.key(key), LatestCodec.encode(create, mod, sub, version, lease, value));
    if (lease != 0) {
      put(Table.LEASES, LeaseCodec.attachment(lease, key), LeaseCodec.attachmentValue());
    }
    size = size.afterPut(key.length(), value.length(), null);
    checkQuota();
    commitIfFull();
  }

  /** Adds the history entry of a key. May be called from a second thread. */
  void addHistory(KeyVersion entry) {
    history.put(
        HistoryCodec.key(entry.key(), entry.mod()),
        HistoryCodec.encodePut(
            entry.sub(), entry.create(), entry.version(), entry.lease(), entry.value().length()));
  }

  private void checkQuota() {
    long quotaBytes = limits.quotaBytes();
    if (quotaBytes != 0 && size.liveBytes() > quotaBytes) {
      // Report the expected total, not the size so far, so that a retry can use a sufficient quota.
      check("quotaBytes", Math.max(size.liveBytes(), expectedBytes), quotaBytes);
    }
  }

  private static void check(String limit, long actual, long maximum) {
    if (actual > maximum) {
      throw new LimitExceededException(limit, actual, maximum);
    }
  }

  void dropUnusedLeases() {
    commit();
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator leases =
            snapshot.iterator(Table.LEASES, LeaseCodec.lowest(), LeaseCodec.end());
        StorageIterator attached =
            snapshot.iterator(
                Table.LEASES, LeaseCodec.attachments(0), LeaseCodec.attachmentsEnd(-1L))) {
      for (; leases.isValid(); leases.next()) {
        long id = LeaseCodec.id(leases.key());
        attached.seek(LeaseCodec.attachments(id));
        boolean isUsed =
            attached.isValid()
                && Arrays.compareUnsigned(attached.key(), LeaseCodec.attachmentsEnd(id)) < 0;
        if (!isUsed) {
          batch.delete(Table.LEASES, leases.key());
          batchBytes += leases.key().length;
          size = size.withLeases(-1);
          commitIfFull();
        }
      }
    }
  }

  /** Writes the metadata of a store at {@code revision} and flushes the storage. */
  void finish(long revision, long term) {
    latest.commit();
    history.commit();
    StoreMeta meta = new StoreMeta(index, term, revision, revision, revision, size, 0);
    batch.put(Table.META, StoreMeta.key(), meta.encode());
    commit();
    storage.flush();
  }

  @Override
  public void close() {
    batch.close();
  }
}
