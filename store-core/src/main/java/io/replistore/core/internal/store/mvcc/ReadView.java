package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.common.util.RefCount;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.codec.MembersCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.mvcc.cache.RangeCache;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.KeyCounter;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.mvcc.read.LatestCursor;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, thread-safe view of one committed state. New readers are admitted until the store
 * retires the view; the last reader of a retired view releases the snapshot.
 */
public final class ReadView extends KeyReader implements AutoCloseable {
  /** Passing the recent changes of fewer revisions is faster than a seek in the storage. */
  private static final int REVISIONS_PER_SEEK = 1_024;

  /** The same for a step in the storage. */
  private static final int REVISIONS_PER_STEP = 128;

  private final StoreMeta meta;
  private final StorageSnapshot snapshot;
  private final RangeCounts counts;
  private final RangeCache ranges;
  private final PausedSearches searches;
  private final RefCount readers;

  ReadView(
      StoreMeta meta,
      StorageSnapshot snapshot,
      RangeCounts counts,
      RangeCache ranges,
      PausedSearches searches) {
    this.meta = meta;
    this.snapshot = snapshot;
    this.counts = counts;
    this.ranges = ranges;
    this.searches = searches;
    this.readers = new RefCount(snapshot::close);
  }

  /** A view of a later state, with the same caches. */
  ReadView next(StoreMeta later, StorageSnapshot content) {
    return new ReadView(later, content, counts, ranges, searches);
  }

  /** Registers a reader, which must close the view. Returns false if the view is retired. */
  boolean tryAcquire() {
    return readers.tryAcquire();
  }

  /** Releases one reader's reference. */
  @Override
  public void close() {
    readers.release();
  }

  /** Stops admitting readers. */
  void retire() {
    readers.close();
  }

  /** Waits until the last reader of a retired view has left. */
  void awaitReaders() {
    readers.awaitFreed();
  }

  StoreMeta meta() {
    return meta;
  }

  PausedSearches searches() {
    return searches;
  }

  public StoreSize size() {
    return meta.size();
  }

  public MemberTable members() {
    return members(snapshot);
  }

  static MemberTable members(StorageSnapshot snapshot) {
    byte[] stored = snapshot.get(Table.META, MembersCodec.key());
    return stored == null ? MemberTable.EMPTY : MembersCodec.decode(stored);
  }

  /** What {@link MvccStore#putRevisionAges} has stored; empty if nothing. */
  public byte[] revisionAges() {
    byte[] stored = snapshot.get(Table.META, MvccStore.AGES_KEY);
    return stored == null ? new byte[0] : stored;
  }

  /** The oldest revision at which a compaction leaves at most {@code historyBytes} of history. */
  public long revisionRetaining(long historyBytes) {
    long superseded = meta.size().supersededBytes() - historyBytes;
    long low = Math.max(meta.compactRevision(), StoreMeta.EMPTY.revision());
    long high = meta.revision();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (SizeTracker.supersededAt(snapshot, middle) >= superseded) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  @Override
  public long revision() {
    return meta.revision();
  }

  @Override
  public long compactRevision() {
    return meta.compactRevision();
  }

  @Override
  public @Nullable IndexEntry latest(Bytes key) {
    byte[] entry = snapshot.get(Table.INDEX, LatestCodec.key(key));
    return entry == null ? null : LatestCodec.decode(entry, entry.length);
  }

  @Override
  public @Nullable EntryCursor recentCursorAt(KeyRange range, long at, Direction direction) {
    if (range.isEmpty()) {
      return EntryCursor.NONE;
    }
    if (hasShortHistory(range, at)) {
      return null;
    }
    EntryCursor cursor = ranges.walk(this, range, at, direction);
    return cursor == null && at == revision()
        ? new LatestCursor(snapshot, range, direction)
        : cursor;
  }

  /** Whether the range's history is faster to read than all recent changes after {@code at}. */
  private boolean hasShortHistory(KeyRange range, long at) {
    long revisions = revision() - at;
    if (revisions < REVISIONS_PER_SEEK || !ranges.isRecent(at)) {
      return false;
    }
    byte[] start = HistoryCodec.start(range.start());
    try (StorageIterator versions =
        snapshot.iterator(Table.INDEX, start, HistoryCodec.end(range.endExclusive()))) {
      for (long left = revisions / REVISIONS_PER_STEP; left > 0 && versions.isValid(); left--) {
        versions.next();
      }
      return !versions.isValid();
    }
  }

  RangeCache ranges() {
    return ranges;
  }

  @Override
  public long count(KeyRange range, long at, KeyCounter walk) {
    return counts.count(this, range, at, walk);
  }

  @Override
  public StorageSnapshot snapshot() {
    return snapshot;
  }
}
