package io.replistore.core.mvcc.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.codec.IndexEntry;
import io.replistore.core.codec.LatestCodec;
import io.replistore.core.mvcc.read.EntryCursor;
import io.replistore.core.mvcc.read.LatestCursor;
import io.replistore.core.storage.StorageSnapshot;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded cache of frequently read ranges. It holds spans, each containing all keys between
 * two bounds, so a scan needs nothing from the storage.
 *
 * <pre>
 * ["a", "d") is read for the second time: there is a span with its keys
 * ["b", "f") is read:                     its keys up to "d" are in that span, and those from "d" on
 *                                         are read from the storage, and make another one
 * "c" is put:                             the first span is replaced by one with the new version
 * </pre>
 *
 * <p><b>Invariant.</b> A span is valid for all published revisions from its own onward. The apply
 * thread updates spans <em>before</em> it publishes a revision, so a reader of an older revision
 * may find a span that is too new; it then reads from the storage. A span that a reader adds is
 * rejected if any key changed after the revision that was read.
 *
 * <p>A span that was not read since its last update is evicted by the next update, so write-only
 * keys cost almost nothing. Thread-safe.
 */
public final class RangeCache {
  /** Changing a key copies the span it is in. */
  static final int SPAN_KEYS_MAX = 128;

  /** One scan may fill at most 1/{@code WALK_PART} of the cache. */
  private static final int WALK_PART = 4;

  private static final int WALKS_REMEMBERED = 1024;

  private final long bytesMax;

  /** The hashes of the start keys of recent scans. */
  private final AtomicIntegerArray walks = new AtomicIntegerArray(WALKS_REMEMBERED);

  private final ReentrantLock lock = new ReentrantLock();

  /** Disjoint spans by start key. Modified under the lock. */
  private final ConcurrentSkipListMap<Bytes, CachedRange> spans = new ConcurrentSkipListMap<>();

  /** The total size of all spans. */
  @GuardedBy("lock")
  private long bytes;

  /** The revision of the last change, which may not be published yet. */
  @GuardedBy("lock")
  private long newest;

  /** The clock hand for eviction. */
  @GuardedBy("lock")
  private Bytes hand = Bytes.empty();

  public RangeCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Scans {@code range} in {@code snapshot}, which is the state at {@code revision}. */
  public EntryCursor walk(StorageSnapshot snapshot, KeyRange range, long revision) {
    CachedRange first = find(range.start(), revision);
    if (first != null) {
      return new CachedRangeCursor(this, snapshot, range, revision, first);
    }
    return isRepeated(range.start())
        ? walkAndAdd(snapshot, range, revision)
        : new LatestCursor(snapshot, range);
  }

  /** Scans {@code range} in the storage and caches the result. */
  EntryCursor walkAndAdd(StorageSnapshot snapshot, KeyRange range, long revision) {
    return new CacheFillingCursor(this, snapshot, range, revision, bytesMax / WALK_PART);
  }

  /** Whether a recent scan started at {@code start}. */
  private boolean isRepeated(Bytes start) {
    int hash = start.hashCode();
    int slot = (hash ^ (hash >>> 16)) & (WALKS_REMEMBERED - 1);
    if (walks.getPlain(slot) == hash) {
      return true;
    }
    walks.setPlain(slot, hash);
    return false;
  }

  /** The span that covers {@code key} if it is valid at {@code revision}; otherwise null. */
  @Nullable CachedRange find(Bytes key, long revision) {
    CachedRange span = holding(key);
    if (span == null || span.since() > revision) {
      return null;
    }
    if (!span.isUsed()) {
      span.setUsed(true);
    }
    return span;
  }

  private @Nullable CachedRange holding(Bytes key) {
    Map.Entry<Bytes, CachedRange> before = spans.floorEntry(key);
    return before != null && before.getValue().reaches(key) ? before.getValue() : null;
  }

  /** Adds the result of a scan, replacing all spans that it overlaps. */
  void add(CachedRange span) {
    lock.lock();
    try {
      if (newest > span.since() || span.bytes() > bytesMax) {
        return;
      }
      CachedRange before = holding(span.start());
      if (before != null) {
        remove(before);
      }
      Bytes end = span.end();
      Map<Bytes, CachedRange> within =
          end == null ? spans.tailMap(span.start(), true) : spans.subMap(span.start(), end);
      within.values().forEach(this::remove);
      put(span);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void put(CachedRange span) {
    CachedRange replaced = spans.put(span.start(), span);
    bytes += span.bytes() - (replaced == null ? 0 : replaced.bytes());
    while (bytes > bytesMax) {
      Map.Entry<Bytes, CachedRange> next = spans.higherEntry(hand);
      CachedRange oldest = (next == null ? spans.firstEntry() : next).getValue();
      hand = oldest.start();
      if (oldest.isUsed()) {
        oldest.setUsed(false);
      } else {
        remove(oldest);
      }
    }
  }

  @GuardedBy("lock")
  private void remove(CachedRange span) {
    spans.remove(span.start());
    bytes -= span.bytes();
  }

  /** Applies the changes that are about to be published as {@code revision}. */
  public void update(Map<Bytes, Optional<IndexEntry>> changes, long revision) {
    lock.lock();
    try {
      newest = revision;
      if (!spans.isEmpty()) {
        changes.forEach((key, entry) -> update(key, entry.orElse(null), revision));
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void update(Bytes key, @Nullable IndexEntry entry, long revision) {
    CachedRange span = holding(key);
    if (span == null) {
      return;
    }
    boolean isWanted = span.isUsed() || span.since() == revision;
    CachedRange changed =
        isWanted ? span.with(key, entry == null ? null : stored(entry), revision) : span;
    if (isWanted && changed.size() > 0 && changed.size() <= 2 * SPAN_KEYS_MAX) {
      put(changed);
    } else {
      remove(span);
    }
  }

  /** The entry as it is stored in the index, where large values are not inline. */
  private static IndexEntry stored(IndexEntry entry) {
    Bytes value = entry.value();
    return value == null || LatestCodec.isInline(value) ? entry : entry.withoutValue();
  }

  /**
   * Evicts the span that covers {@code key}, whose deletion will be published as {@code revision}.
   */
  public void forget(Bytes key, long revision) {
    lock.lock();
    try {
      newest = revision;
      CachedRange span = holding(key);
      if (span != null) {
        remove(span);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Evicts everything, because the content was replaced with that of {@code revision}. */
  public void clear(long revision) {
    lock.lock();
    try {
      newest = revision;
      spans.clear();
      bytes = 0;
    } finally {
      lock.unlock();
    }
  }
}
