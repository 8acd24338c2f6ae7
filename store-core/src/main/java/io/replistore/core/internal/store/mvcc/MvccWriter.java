package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.MembersCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.KeyCounter;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A batch of changes: any number of requests, each with its own revision, committed together. Reads
 * include the uncommitted changes. Confined to the apply thread.
 *
 * <pre>{@code
 * try (MvccWriter writer = store.newWriter()) {
 *   writer.put(key, value, LeaseId.NONE);
 *   writer.endRequest();
 *   writer.commit(index, term);
 * }
 * }</pre>
 */
public class MvccWriter extends KeyReader implements AutoCloseable {
  /** Up to this many keys deleted by one operation are tracked individually. */
  public static final int LISTED_MAX = 256;

  private final MvccStore store;
  private final ReadView base;
  private final WriterBatch batch;
  private final PendingChanges changes;
  private final CollectedEvents events;
  private final ChangeCounts counts;
  private long revision;
  private long compactRevision;
  private final SizeTracker size;
  private long alarmQuotaBytes;

  /** The number of changes in the current request, which is the sub revision of the next change. */
  private int sub;

  private LongConsumer detached = lease -> {};

  MvccWriter(MvccStore store, ReadView base) {
    this(store, base, base.revision(), new WriterBatch(store, true), store.counts());
  }

  /** A writer whose first change makes the revision after {@code revision}. */
  MvccWriter(
      MvccStore store, ReadView base, long revision, WriterBatch batch, ChangeCounts counts) {
    this.store = store;
    this.base = base;
    this.batch = batch;
    this.counts = counts;
    this.revision = revision;
    this.compactRevision = base.compactRevision();
    this.size = new SizeTracker(base.meta().size());
    this.alarmQuotaBytes = base.meta().alarmQuotaBytes();
    this.changes = new PendingChanges(revision);
    this.events = new CollectedEvents(store.listener(), revision);
  }

  /** The revision of the current request. The revision advances with the request's first change. */
  @Override
  public long revision() {
    return sub == 0 ? revision : revision + 1;
  }

  @Override
  public long compactRevision() {
    return compactRevision;
  }

  public boolean isEmpty() {
    return batch.isEmpty()
        && compactRevision == base.compactRevision()
        && alarmQuotaBytes == base.meta().alarmQuotaBytes();
  }

  /** Ends the current request; the next change creates a new revision. */
  public void endRequest() {
    revision = revision();
    sub = 0;
    size.endRequest();
    events.endRequest(revision);
  }

  /** Calls {@code listener} with the lease of each key that is deleted or gets another lease. */
  public void whenDetached(LongConsumer listener) {
    detached = listener;
  }

  /**
   * A positive number that identifies the next change. The number is spread like a random lease ID,
   * and is the same on all members.
   */
  public long hashOfNextChange() {
    long hash = ((revision + 1) * 0x9E3779B97F4A7C15L + sub) * 0xBF58476D1CE4E5B9L;
    return Math.max(1, (hash ^ (hash >>> 31)) >>> 1);
  }

  /**
   * A positive number that identifies the next change, and is close to the number of the previous
   * change. {@code Touches} recognizes the lease of a key by this layout.
   */
  public long numberOfNextChange() {
    return (1L << 62) | ((((revision + 1) << 16) + sub) & Long.MAX_VALUE);
  }

  /** The key of the next change in the table of revisions. */
  byte[] keyOfNextChange() {
    return RevisionCodec.encode(revision + 1, sub);
  }

  /** The size of the store including the uncommitted changes. */
  public StoreSize size() {
    return size.size();
  }

  /** The exceeded quota while the {@code NO_SPACE} alarm is raised; otherwise 0. */
  public long alarmQuotaBytes() {
    return alarmQuotaBytes;
  }

  /** Raises the {@code NO_SPACE} alarm for {@code quotaBytes}; 0 clears it. */
  public void setAlarm(long quotaBytes) {
    alarmQuotaBytes = quotaBytes;
  }

  @Override
  public @Nullable IndexEntry latest(Bytes key) {
    Optional<IndexEntry> changed = changes.get(key);
    return changed != null ? changed.orElse(null) : committed(key);
  }

  /** The newest version of {@code key} before the batch. */
  @Nullable IndexEntry committed(Bytes key) {
    return store.latest(key, base);
  }

  @Override
  public @Nullable EntryCursor recentCursorAt(KeyRange range, long at, Direction direction) {
    EntryCursor stored =
        base.recentCursorAt(range, Math.min(at, changes.baseRevision()), direction);
    return stored != null && at == revision() ? changes.over(stored, range, direction) : stored;
  }

  @Override
  public EntryCursor historyAt(KeyRange range, long at, Direction direction) {
    EntryCursor stored = base.historyAt(range, Math.min(at, changes.baseRevision()), direction);
    return at == revision() ? changes.over(stored, range, direction) : stored;
  }

  /** The count before the batch, which may be cached, plus the batch's net change. */
  @Override
  public long count(KeyRange range, long at, KeyCounter walk) {
    if (at != revision() || changes.isEmpty()) {
      return base.count(range, at, walk);
    }
    if (changes.hasDeletedRanges()) {
      return walk.finish();
    }
    long added = addedTo(range);
    KeyCounter ofBase =
        keysMax -> {
          long total = walk.advance(keysMax);
          return total < 0 ? total : total - added;
        };
    return added + base.count(range, changes.baseRevision(), ofBase);
  }

  /** How many more keys {@code range} has than before the batch. */
  private long addedTo(KeyRange range) {
    long added = 0;
    for (var listed = changes.listed(range); listed.hasNext(); ) {
      var change = listed.next();
      added += change.getValue().isPresent() ? 1 : 0;
      added -= committed(change.getKey()) == null ? 0 : 1;
    }
    return added;
  }

  @Override
  public StorageSnapshot snapshot() {
    return base.snapshot();
  }

  /**
   * Puts {@code key}.
   *
   * @param previous the result of {@link #latest(Bytes)} for the key
   */
  public void put(Bytes key, Bytes value, LeaseId lease, @Nullable IndexEntry previous) {
    put(key, value, lease, 0, previous);
  }

  /** Puts {@code key}, and records a nonzero TTL of its lease in the history. */
  public void put(
      Bytes key, Bytes value, LeaseId lease, long ttlMillis, @Nullable IndexEntry previous) {
    long main = revision + 1;
    long create = previous == null ? main : previous.create();
    long version = previous == null ? 1 : previous.version() + 1;
    IndexEntry entry =
        new IndexEntry(create, main, sub, version, lease.value(), value.length(), value);
    batch.put(key, value, entry, ttlMillis, previous, size.supersededBefore());
    events.put(key, value, entry, previous);
    changes.put(key, entry);
    changes.sequence().add(key, main, previous, entry);
    size.put(key, value, previous);
    counts.onPut();
    sub++;
    if (previous != null && previous.lease() != lease.value()) {
      onDetached(previous);
    }
  }

  private void onDetached(IndexEntry previous) {
    if (previous.lease() != 0) {
      detached.accept(previous.lease());
    }
  }

  /** Whether the tracked changes have reached their memory limit. */
  public boolean isFull() {
    return changes.isFull();
  }

  /** Deletes {@code key}; {@code previous} is the result of {@link #latest(Bytes)} for that key. */
  public void delete(Bytes key, IndexEntry previous) {
    counts.onDelete();
    deleteListed(key, previous);
  }

  /** Deletes the keys returned by {@link #find}. */
  public void delete(List<Found> found) {
    counts.onDelete();
    found.forEach(each -> deleteListed(each.key(), each.entry()));
  }

  private void deleteListed(Bytes key, IndexEntry previous) {
    changes.delete(key, revision + 1);
    writeTombstone(key, previous);
  }

  /**
   * Deletes a key without tracking it, for very large deletes. Afterwards only keys that this
   * writer has not changed may be read, and {@link #mustCommit()} returns true.
   */
  public void deleteUnlisted(Bytes key, IndexEntry previous) {
    counts.onDelete();
    changes.deleteUnlisted(revision + 1);
    deleteForgotten(key, previous);
  }

  /**
   * Deletes an untracked key. The commit will not see the key, so the key must be evicted from the
   * caches now.
   */
  private void deleteForgotten(Bytes key, IndexEntry previous) {
    forget(key);
    writeTombstone(key, previous);
  }

  /** Evicts {@code key}, which the current request deletes, from the caches. */
  void forget(Bytes key) {
    store.forget(key, revision + 1);
  }

  /** Whether this writer must be committed and replaced before the next request. */
  public boolean mustCommit() {
    return changes.isIncomplete() || changes.isFull() || events.isAlmostFull();
  }

  /**
   * Deletes all keys in {@code range}. Only the first few are held on the heap.
   *
   * @return the number of deleted keys
   */
  public long delete(KeyRange range) {
    counts.onDelete();
    if (range.isEmpty()) {
      return 0;
    }
    if (range.isSingle()) {
      return deleteSingle(range.start());
    }
    List<Found> first = new ArrayList<>();
    int listedMax = changes.isFull() ? 0 : LISTED_MAX;
    long count;
    try (EntryCursor cursor = latest(range)) {
      for (; cursor.isValid() && first.size() < listedMax; cursor.next()) {
        IndexEntry entry = cursor.entry();
        first.add(new Found(cursor.key(), events.wantsPrevious() ? entry : entry.withoutValue()));
      }
      if (!cursor.isValid()) {
        first.forEach(found -> deleteListed(found.key(), found.entry()));
        return first.size();
      }
      first.forEach(found -> deleteForgotten(found.key(), found.entry()));
      count = first.size();
      for (; cursor.isValid(); cursor.next()) {
        deleteForgotten(cursor.key(), cursor.entry());
        count++;
      }
    }
    changes.listed(range).forEachRemaining(change -> forget(change.getKey()));
    changes.deleteAll(range, revision + 1);
    return count;
  }

  private long deleteSingle(Bytes key) {
    IndexEntry entry = latest(key);
    if (entry == null) {
      return 0;
    }
    deleteListed(key, entry);
    return 1;
  }

  private void writeTombstone(Bytes key, IndexEntry previous) {
    long main = revision + 1;
    batch.delete(key, main, sub, previous, size.supersededBefore());
    events.delete(key, main, previous);
    changes.sequence().add(key, main, previous, null);
    size.delete(key, previous);
    sub++;
    onDetached(previous);
  }

  @Override
  public List<Found> find(KeyRange range, boolean values, ResponseSize meter) {
    return super.find(range, values || events.wantsPrevious(), meter);
  }

  /** Counts {@code count} more leases in the size; negative for fewer. */
  void addLeases(int count) {
    size.addLeases(count);
  }

  /** Deletes a lease that has lost its key in the current request, like {@link #deleteUnlisted}. */
  void deleteLeaseUnlisted(LeaseId id, LeaseCodec.Entry lease) {
    batch.deleteLease(id.value(), lease, revision + 1);
  }

  /** Whether the keys of lease {@code id} may differ from its keys in the committed state. */
  public boolean hasMovedKeys(LeaseId id) {
    return batch.hasMovedKeys(id.value());
  }

  public void putMembers(MemberTable members) {
    byte[] table = MembersCodec.encode(members);
    batch.atCommit(last -> last.put(Table.META, MembersCodec.key(), table));
  }

  /** Defers {@code change} until the commit. */
  public void atCommit(Consumer<StorageBatch> change) {
    batch.atCommit(change);
  }

  /**
   * Compacts the history below {@code to}, which the caller has validated. Reads only committed
   * data, so no changes may be pending.
   */
  public void compact(long to) {
    size.compact(snapshot(), to, revision);
    compactRevision = to;
  }

  /**
   * Commits everything, as the state after the log entry {@code index}. The writer is empty
   * afterwards.
   */
  public void commit(long index, long term) {
    StoreMeta meta =
        new StoreMeta(
            index,
            term,
            revision,
            compactRevision,
            base.meta().compactedRevision(),
            size.size(),
            alarmQuotaBytes,
            base.meta().jump());
    store.commit(batch.last(), meta, changes, events);
    if (batch.hasUndoRecords()) {
      store.dropUndoRecords();
    }
  }

  @Override
  public void close() {
    batch.close();
    base.close();
  }
}
