package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Rolls back a batch that was written in parts if the process exited before the last part. The
 * batch's changes are all changes above the store's revision. The previous versions are still in
 * the history, because no compaction can have reached them. An interrupted rollback can safely be
 * repeated.
 */
final class PartialBatchRollback {
  private static final int BATCH_CHANGES_MAX = 100;

  private final OrderedStorage storage;
  private final StorageSnapshot before;
  private final long revision;

  private PartialBatchRollback(OrderedStorage storage, StorageSnapshot before, long revision) {
    this.storage = storage;
    this.before = before;
    this.revision = revision;
  }

  /** Rolls back all changes in {@code storage} after {@code revision}. */
  static void undo(OrderedStorage storage, long revision) {
    try (StorageSnapshot before = storage.snapshot()) {
      new PartialBatchRollback(storage, before, revision).undo();
    }
    settleLeases(storage, revision, () -> {});
  }

  /**
   * Restores the leases that parts after {@code revision} have deleted, and drops all undo records.
   * Only the last request of a batch has such records, and none outlasts the next commit.
   */
  static void settleLeases(OrderedStorage storage, long revision, Runnable onStep) {
    byte[] uncommitted = ScheduleCodec.undoKey(revision + 1, 0);
    try (StorageSnapshot before = storage.snapshot();
        StorageIterator records =
            before.iterator(
                Table.LEASES, ScheduleCodec.undoKey(revision, 0), ScheduleCodec.undoEnd())) {
      inBatches(
          storage,
          records,
          batch -> {
            byte[] key = records.key();
            batch.delete(Table.LEASES, key);
            onStep.run();
            if (Arrays.compareUnsigned(key, uncommitted) >= 0) {
              StoredLeases.put(
                  batch, ScheduleCodec.undoId(key), LeaseCodec.decode(records.value()));
            }
          });
    }
  }

  /** Calls {@code step} at each of the {@code records}. */
  private static void inBatches(
      OrderedStorage storage, StorageIterator records, Consumer<StorageBatch> step) {
    while (records.isValid()) {
      try (StorageBatch batch = storage.newBatch()) {
        for (int i = 0; i < BATCH_CHANGES_MAX && records.isValid(); i++, records.next()) {
          step.accept(batch);
        }
        storage.commit(batch);
      }
    }
  }

  private void undo() {
    byte[] from = RevisionCodec.lowest(revision + 1);
    try (StorageIterator records = before.iterator(Table.REVISIONS, from, null)) {
      inBatches(storage, records, batch -> undo(batch, records.key(), records.value()));
    }
  }

  private void undo(StorageBatch batch, byte[] revisionKey, byte[] record) {
    RecordCodec.Entry change = RecordCodec.decode(record);
    Bytes key = change.key();
    batch.delete(Table.REVISIONS, revisionKey);
    batch.delete(Table.INDEX, HistoryCodec.key(key, RevisionCodec.main(revisionKey)));
    if (change.lease() != 0) {
      batch.delete(Table.LEASES, LeaseCodec.attachment(change.lease(), key));
    }
    restore(batch, key);
  }

  /** Resets the newest version of {@code key} to its version at {@link #revision}. */
  private void restore(StorageBatch batch, Bytes key) {
    byte[] wanted = HistoryCodec.key(key, revision);
    try (StorageIterator versions = before.iterator(Table.INDEX, wanted, HistoryCodec.after(key))) {
      if (!versions.isValid() || HistoryCodec.isTombstone(versions.value())) {
        batch.delete(Table.INDEX, LatestCodec.key(key));
        return;
      }
      long mod = HistoryCodec.mod(versions.key());
      IndexEntry entry = HistoryCodec.decode(versions.value(), mod);
      batch.put(Table.INDEX, LatestCodec.key(key), latest(entry));
      if (entry.lease() != 0) {
        byte[] attachment = LeaseCodec.attachment(entry.lease(), key);
        batch.put(Table.LEASES, attachment, LeaseCodec.attachmentValue());
      }
    }
  }

  private byte[] latest(IndexEntry entry) {
    Bytes value = KeyReader.value(before, entry);
    return LatestCodec.encode(
        entry.create(), entry.mod(), entry.sub(), entry.version(), entry.lease(), value);
  }
}
