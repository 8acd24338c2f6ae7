package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The storage changes of a writer. A request can change any number of keys, so a large batch is
 * written in parts. The parts are invisible until the commit: readers use the last published view,
 * and no other view is published meanwhile. If the process exits in between, {@link
 * PartialBatchRollback} rolls the parts back at the next start.
 *
 * <p>Only key changes and {@link #deleteLease} are written early, because only they can be rolled
 * back; everything else waits for the commit. Confined to the apply thread.
 */
final class WriterBatch implements AutoCloseable {
  /**
   * The size at which a part is written. Parts live in native memory. For larger parts the C
   * allocator would request fresh pages from the OS each time, which would dominate the cost.
   */
  static final long PART_BYTES_MAX = 2L << 20;

  /** Up to this many leases with changed keys are tracked individually. */
  private static final int MOVED_MAX = 1024;

  /** The maximum size of the history entries buffered on the heap. */
  private static final int HISTORY_BYTES_MAX = 64 << 10;

  private final MvccStore store;
  private final boolean isKept;
  private final List<Consumer<StorageBatch>> atCommit = new ArrayList<>();

  /** The leases that gained or lost keys; see {@link #hasMovedKeys}. */
  private final Set<Long> moved = new HashSet<>();

  /** Alternating keys and values of history entries; see {@link #addHistory}. */
  private final List<byte[]> history = new ArrayList<>();

  private int historyBytes;
  private StorageBatch part;
  private long partBytes;
  private boolean hasParts;
  private boolean hasUndoRecords;

  /**
   * An empty batch.
   *
   * @param isKept whether the batch will be committed; any other batch holds nothing
   */
  WriterBatch(MvccStore store, boolean isKept) {
    this.store = store;
    this.isKept = isKept;
    this.part = store.storage().newBatch();
  }

  boolean isEmpty() {
    return !hasParts && part.isEmpty() && atCommit.isEmpty();
  }

  /**
   * Writes the new version {@code entry} of {@code key}.
   *
   * @param previous the preceding version, if the key existed
   * @param supersededBefore see {@link RecordCodec}
   */
  void put(
      Bytes key,
      Bytes value,
      IndexEntry entry,
      long ttlMillis,
      @Nullable IndexEntry previous,
      long supersededBefore) {
    long main = entry.mod();
    int sub = entry.sub();
    long create = entry.create();
    long version = entry.version();
    long lease = entry.lease();
    moveLease(key, previous == null ? 0 : previous.lease(), lease);
    put(
        Table.REVISIONS,
        RevisionCodec.encode(main, sub),
        RecordCodec.encodePut(supersededBefore, key, create, version, lease, value, ttlMillis));
    put(
        Table.INDEX,
        LatestCodec.key(key),
        LatestCodec.encode(create, main, sub, version, lease, value));
    putHistory(
        HistoryCodec.key(key, main),
        HistoryCodec.encodePut(sub, create, version, lease, value.length()));
    endChange();
  }

  /** Deletes {@code key}, which was {@code previous}, by the change {@code main}, {@code sub}. */
  void delete(Bytes key, long main, int sub, IndexEntry previous, long supersededBefore) {
    moveLease(key, previous.lease(), 0);
    put(
        Table.REVISIONS,
        RevisionCodec.encode(main, sub),
        RecordCodec.encodeTombstone(supersededBefore, key));
    delete(Table.INDEX, LatestCodec.key(key));
    putHistory(HistoryCodec.key(key, main), HistoryCodec.encodeTombstone(sub));
    endChange();
  }

  /**
   * Deletes a stored lease that ends at revision {@code main}, and keeps an undo record for a
   * rollback.
   */
  void deleteLease(long id, LeaseCodec.Entry lease, long main) {
    StoredLeases.delete(part, id, lease);
    put(Table.LEASES, ScheduleCodec.undoKey(main, id), LeaseCodec.encode(lease));
    hasUndoRecords = true;
    countStep();
  }

  private void countStep() {
    if (isKept) {
      store.counts().onStep();
    }
  }

  boolean hasUndoRecords() {
    return hasUndoRecords;
  }

  private void moveLease(Bytes key, long from, long to) {
    if (from == to) {
      return;
    }
    addMoved(from);
    addMoved(to);
    if (from != 0) {
      delete(Table.LEASES, LeaseCodec.attachment(from, key));
    }
    if (to != 0) {
      put(Table.LEASES, LeaseCodec.attachment(to, key), LeaseCodec.attachmentValue());
    }
  }

  private void addMoved(long lease) {
    if (lease != 0 && moved.size() < MOVED_MAX) {
      moved.add(lease);
    }
  }

  /** Whether {@code lease} may have other keys than before the batch. */
  boolean hasMovedKeys(long lease) {
    return moved.size() == MOVED_MAX || moved.contains(lease);
  }

  private void put(Table table, byte[] key, byte[] value) {
    if (isKept) {
      part.put(table, key, value);
      partBytes += key.length + value.length;
    }
  }

  private void putHistory(byte[] key, byte[] value) {
    if (isKept) {
      history.add(key);
      history.add(value);
      historyBytes += key.length + value.length;
      partBytes += key.length + value.length;
    }
    if (historyBytes >= HISTORY_BYTES_MAX) {
      addHistory();
    }
  }

  /**
   * Adds the history entries after the other index entries, which are in a different key range.
   * RocksDB inserts a key fastest if it directly follows the previous key, as in a queue.
   */
  private void addHistory() {
    for (int i = 0; i < history.size(); i += 2) {
      part.put(Table.INDEX, history.get(i), history.get(i + 1));
    }
    history.clear();
    historyBytes = 0;
  }

  private void delete(Table table, byte[] key) {
    if (isKept) {
      part.delete(table, key);
      partBytes += key.length;
    }
  }

  /** Ends the change of one key. A new part may start here. */
  private void endChange() {
    countStep();
    if (partBytes >= store.partBytesMax()) {
      if (!hasParts) {
        store.beginParts();
        hasParts = true;
      }
      addHistory();
      store.storage().commit(part);
      part.close();
      part = store.storage().newBatch();
      partBytes = 0;
    }
  }

  void atCommit(Consumer<StorageBatch> change) {
    atCommit.add(change);
  }

  /** The last part, including the deferred changes. */
  StorageBatch last() {
    addHistory();
    atCommit.forEach(change -> change.accept(part));
    atCommit.clear();
    return part;
  }

  @Override
  public void close() {
    part.close();
    if (hasParts) {
      store.endParts();
    }
  }
}
