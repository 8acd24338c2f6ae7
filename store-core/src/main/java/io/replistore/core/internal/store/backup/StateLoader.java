package io.replistore.core.internal.store.backup;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.LimitExceededException;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec.Clock;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.SortedRun;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.Arrays;

/**
 * Writes leases and keys into an empty storage, in the layout that a store expects on open. Not
 * thread-safe, except that a second thread may call {@link #addHistory}.
 */
final class StateLoader implements AutoCloseable {
  /** Up to 256 KiB, a RocksDB batch is built without a native call per entry. */
  private static final long BATCH_BYTES_MAX = 200 << 10;

  /** About the size of a scheduled lease and its deadline in a batch. */
  private static final long LEASE_ROWS_BYTES = 80;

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
  private Clock clock = Clock.ZERO;
  private long keys;
  private long keysWithAssumedTtl;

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

  /** Adds a lease, or replaces its TTL. It is incomplete until {@link #scheduleLeases}. */
  void addLease(long id, long ttlMillis) {
    check("leaseTtlMax", ttlMillis, limits.leaseTtlMax().toMillis());
    put(Table.LEASES, LeaseCodec.scheduledKey(id), LeaseCodec.encode(fresh(ttlMillis)));
    commitIfFull();
  }

  private LeaseCodec.Entry fresh(long ttlMillis) {
    return new LeaseCodec.Entry(ttlMillis, 0, index).scheduled(clock.nanos(), ttlMillis);
  }

  /**
   * Adds a live key. Keys must be added in order, after the listed leases. {@link #addHistory} must
   * also be called for each key.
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
        RecordCodec.encodePut(0, key, create, version, lease, value, ttlOf(entry)));
    latest.put(LatestCodec.key(key), LatestCodec.encode(create, mod, sub, version, lease, value));
    if (lease != 0) {
      put(Table.LEASES, LeaseCodec.attachment(lease, key), LeaseCodec.attachmentValue());
    }
    if (entry.ttlMillis() != 0) {
      // The lease may have ended later, and its ID may have been granted again with another TTL.
      addLease(lease, entry.ttlMillis());
    }
    keys++;
    size = size.afterPut(key.length(), value.length(), null);
    checkQuota();
    commitIfFull();
  }

  /** The TTL for the record of a key, which later backups need once its lease has ended. */
  private long ttlOf(KeyVersion entry) {
    if (entry.lease() == 0 || entry.ttlMillis() != 0) {
      return entry.ttlMillis();
    }
    byte[] listed = storage.get(Table.LEASES, LeaseCodec.scheduledKey(entry.lease()));
    return listed == null ? 0 : LeaseCodec.decode(listed).ttlMillis();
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

  /** Gives each lease its deadline, and grants those that only keys name. Call after all keys. */
  void scheduleLeases(boolean keepsUnused) {
    commit();
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator leases =
            snapshot.iterator(Table.LEASES, LeaseCodec.scheduledKey(0), LeaseCodec.scheduledEnd());
        StorageIterator attached =
            snapshot.iterator(
                Table.LEASES, LeaseCodec.attachments(0), LeaseCodec.attachmentsEnd(-1L))) {
      for (; leases.isValid(); leases.next()) {
        long id = LeaseCodec.id(leases.key());
        grantMissing(attached, LeaseCodec.attachments(id));
        if (skipKeys(attached, id) > 0 || keepsUnused) {
          schedule(id, LeaseCodec.decode(leases.value()));
        } else {
          batch.delete(Table.LEASES, leases.key());
          batchBytes += leases.key().length;
          commitIfFull();
        }
      }
      grantMissing(attached, LeaseCodec.attachmentsEnd(-1L));
    }
    checkQuota();
  }

  /** Grants the leases of the attachments before {@code end}. */
  private void grantMissing(StorageIterator attached, byte[] end) {
    while (isBefore(attached, end)) {
      long id = LeaseCodec.attachedLease(attached.key());
      keysWithAssumedTtl += skipKeys(attached, id);
      schedule(id, fresh(BackedUpLease.ASSUMED_TTL.toMillis()));
    }
  }

  /** Moves past the attachments of lease {@code id}, and returns their number. */
  private static long skipKeys(StorageIterator attached, long id) {
    long count = 0;
    for (byte[] end = LeaseCodec.attachmentsEnd(id); isBefore(attached, end); attached.next()) {
      count++;
    }
    return count;
  }

  private static boolean isBefore(StorageIterator at, byte[] end) {
    return at.isValid() && Arrays.compareUnsigned(at.key(), end) < 0;
  }

  private void schedule(long id, LeaseCodec.Entry lease) {
    StoredLeases.put(batch, id, lease);
    batchBytes += LEASE_ROWS_BYTES;
    clock = clock.plusLease(lease.deadlineNanos());
    size = size.withLeases(1);
    commitIfFull();
  }

  /** What was loaded from {@code backup}. */
  Restored restored(BackupSummary backup, long heldKeysDropped) {
    return new Restored(
        new BackupSummary(
            backup.header(),
            keys,
            backup.versions(),
            clock.leases(),
            backup.bytes(),
            backup.digest()),
        heldKeysDropped,
        keysWithAssumedTtl,
        0);
  }

  /** Writes the metadata of a store at {@code revision} and flushes the storage. */
  void finish(long revision, long term) {
    latest.commit();
    history.commit();
    StoredLeases.putClock(batch, clock);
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
