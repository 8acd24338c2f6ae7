package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.value.RangeSet;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.cache.BatchChanges;
import io.replistore.core.internal.store.mvcc.cache.RangeCache;
import io.replistore.core.internal.store.mvcc.cache.ReadCache;
import io.replistore.core.internal.store.mvcc.cache.WriteCache;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.OverlayCursor;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The uncommitted changes of a batch, which later requests of the same batch read. */
final class PendingChanges {
  /** The tracked size at which the changes should be committed. */
  private static final long BYTES_MAX = 8L << 20;

  private final long baseRevision;

  /** The newest version of each key that changed; empty for a deleted key. */
  private final TreeMap<Bytes, Optional<IndexEntry>> latest = new TreeMap<>();

  /**
   * Ranges with too many deleted keys to list individually. Keys put into these ranges afterwards
   * are in {@link #latest}.
   */
  private final RangeSet deletedRanges = new RangeSet();

  private final BatchChanges sequence = new BatchChanges();

  /** The approximate size of {@link #latest} on the heap. */
  private long bytes;

  /** Whether keys were deleted without being tracked here. */
  private boolean incomplete;

  private long revision;

  PendingChanges(long baseRevision) {
    this.baseRevision = baseRevision;
    this.revision = baseRevision;
  }

  /** The revision before the batch. */
  long baseRevision() {
    return baseRevision;
  }

  /** The change of {@code key}: null if there is none, empty if the key was deleted. */
  @SuppressWarnings("NullableOptional") // Null means unchanged, empty means deleted.
  @Nullable Optional<IndexEntry> get(Bytes key) {
    Optional<IndexEntry> entry = latest.isEmpty() ? null : latest.get(key);
    return entry == null && isInDeletedRange(key) ? Optional.empty() : entry;
  }

  /**
   * Whether {@code key} is in a deleted range. Only valid if {@link #latest} has no entry for the
   * key.
   */
  private boolean isInDeletedRange(Bytes key) {
    return !deletedRanges.isEmpty() && deletedRanges.contains(key);
  }

  /** Every change in order, including the changes that are not tracked here. */
  BatchChanges sequence() {
    return sequence;
  }

  void put(Bytes key, IndexEntry entry) {
    latest.put(key, Optional.of(entry));
    bytes += MemoryBudget.ENTRY_OVERHEAD_BYTES + key.length() + entry.valueLength();
    revision = entry.mod();
  }

  void delete(Bytes key, long atRevision) {
    latest.put(key, Optional.empty());
    bytes += MemoryBudget.ENTRY_OVERHEAD_BYTES + key.length();
    revision = atRevision;
  }

  /** All keys in {@code range}, which is not empty, were deleted. */
  void deleteAll(KeyRange range, long atRevision) {
    between(range.start(), range.endExclusive()).clear();
    deletedRanges.add(range);
    revision = atRevision;
  }

  /**
   * Records that an untracked key was deleted. These changes are now incomplete and must not be
   * read.
   */
  void deleteUnlisted(long atRevision) {
    incomplete = true;
    revision = atRevision;
  }

  /** Whether the changes should be committed before more are added. */
  boolean isFull() {
    return bytes >= BYTES_MAX;
  }

  /** Whether these changes must be committed before anything is read. */
  boolean isIncomplete() {
    return incomplete;
  }

  boolean isEmpty() {
    return latest.isEmpty() && deletedRanges.isEmpty();
  }

  /** Whether keys were deleted that are not listed one by one. */
  boolean hasDeletedRanges() {
    return !deletedRanges.isEmpty();
  }

  /** The individual changes of keys in {@code range}, in order. */
  Iterator<Map.Entry<Bytes, Optional<IndexEntry>>> listed(KeyRange range) {
    return between(range.start(), range.endExclusive()).entrySet().iterator();
  }

  /** {@code stored}, a cursor over {@code range} before the batch, with these changes. */
  EntryCursor over(EntryCursor stored, KeyRange range, Direction direction) {
    if (isEmpty()) {
      return stored;
    }
    var listed = between(range.start(), range.endExclusive());
    var ordered = direction == Direction.ASCENDING ? listed : listed.descendingMap();
    return new OverlayCursor(
        stored, ordered.entrySet().iterator(), this::isInDeletedRange, direction);
  }

  private NavigableMap<Bytes, Optional<IndexEntry>> between(Bytes start, @Nullable Bytes end) {
    return end == null ? latest.tailMap(start, true) : latest.subMap(start, true, end, false);
  }

  /**
   * Applies these changes to the caches before they are published. Unlisted keys were already
   * evicted from the single-key caches when they were deleted.
   */
  void updateCaches(ReadCache readCache, WriteCache writeCache, RangeCache rangeCache) {
    latest.forEach((key, entry) -> {
      if (entry.isPresent()) {
        readCache.update(key, entry.get());
        writeCache.put(key, entry.get());
      } else {
        readCache.remove(key, revision);
        writeCache.putAbsent(key, revision);
      }
    });
    rangeCache.update(sequence, revision);
  }
}
