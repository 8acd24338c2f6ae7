package io.replistore.core.internal.store.mvcc.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.mvcc.read.LatestCursor;
import io.replistore.core.internal.store.mvcc.read.OverlayCursor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded cache of repeatedly read ranges, and of the most recent changes. The cache holds
 * spans, each with all keys between two bounds. A scan of a span needs nothing from the storage,
 * where the scan would step over a tombstone for each key that was deleted since the files were
 * last merged.
 *
 * <pre>
 * ["a", "d") is read for the second time: there is a span with its keys, even if it has none
 * ["b", "f") is read:                     its keys up to "d" are in that span, and those from "d" on
 *                                         are read from the storage
 * "c" is put or deleted:                  the span is replaced by an updated one
 * </pre>
 *
 * <p><b>Invariant.</b> All spans of a {@link State} are as of its newest change. The apply thread
 * updates the state <em>before</em> publishing a revision, so the state is never older than a view.
 * A reader undoes the changes after its own revision, and applies those changes to a span before
 * adding the span. Thread-safe.
 */
public final class RangeCache {
  /** Changing a key copies the key's span. Writes may grow a span to twice this size. */
  static final int SPAN_KEYS_MAX = 128;

  /** One scan may fill at most 1/{@code WALK_PART} of the cache. */
  private static final int WALK_PART = 4;

  /** The recent changes take at most 1/{@code CHANGES_PART} of the cache. */
  private static final int CHANGES_PART = 4;

  /** Bounds the time that a reader spends on undoing changes. */
  private static final long CHANGES_BYTES_MAX = 4L << 20;

  private static final int WALKS_REMEMBERED = 2048;

  private final long bytesMax;

  /**
   * The hashes of the start keys of recent scans. In a table with fixed slots, two ranges that are
   * read in turn could displace each other forever.
   */
  private final Set<Integer> walks = ConcurrentHashMap.newKeySet();

  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Spans spans;

  @GuardedBy("lock")
  private final RecentChanges recent;

  private volatile State state;

  private record State(@Nullable SpanTree spans, KeyChange newest, long horizon) {
    @Nullable List<KeyChange> changesAfter(long revision, KeyRange range) {
      return revision < horizon ? null : newest.backTo(revision, range);
    }
  }

  /** An empty cache for a store that is at {@code revision}. */
  public RangeCache(long bytesMax, long revision) {
    long changesBytes = Math.min(bytesMax / CHANGES_PART, CHANGES_BYTES_MAX);
    this.bytesMax = bytesMax;
    this.spans = new Spans(bytesMax - changesBytes);
    this.recent = new RecentChanges(changesBytes, revision);
    this.state = new State(null, recent.newest(), revision);
  }

  /** Whether all changes after {@code revision} are remembered at present. */
  public boolean isRecent(long revision) {
    return revision >= state.horizon();
  }

  /**
   * The changes in {@code range} after {@code revision}, newest first, including changes that are
   * about to be published; null if some are forgotten.
   */
  public @Nullable List<KeyChange> changesAfter(long revision, KeyRange range) {
    return state.changesAfter(revision, range);
  }

  /**
   * Scans {@code range} as of {@code at}, which the committed {@code view} can read. Returns null
   * if that revision is not recent enough.
   */
  public @Nullable EntryCursor walk(KeyReader view, KeyRange range, long at, Direction direction) {
    State current = state;
    List<KeyChange> later = current.changesAfter(at, range);
    if (later == null) {
      return null;
    }
    Gaps gaps = new Gaps(view, range, direction);
    if (later.isEmpty()) {
      return new CachedRangeCursor(current.spans(), range, direction, gaps::open);
    }
    Map<Bytes, KeyChange> first = new TreeMap<>(direction::compare);
    later.forEach(change -> first.put(change.key(), change));
    var undone = first.values().stream().map(change -> undo(change, view, at)).iterator();
    EntryCursor newer = new CachedRangeCursor(current.spans(), range, direction, gaps::open);
    return new OverlayCursor(newer, undone, key -> false, direction);
  }

  private static Map.Entry<Bytes, Optional<IndexEntry>> undo(
      KeyChange change, KeyReader view, long at) {
    IndexEntry before = change.before();
    if (before != null && !KeyChange.isComplete(before)) {
      // A version from the read cache lacks the sub revision that locates its value.
      before = view.entryAt(change.key(), at);
    }
    return Map.entry(change.key(), Optional.ofNullable(before));
  }

  /** Reads the parts of one scan that no span covers, and caches them if the scan is repeated. */
  private final class Gaps {
    private final KeyReader view;
    private final KeyRange range;
    private final Direction direction;
    private boolean isFirst = true;
    private long bytesLeft;

    Gaps(KeyReader view, KeyRange range, Direction direction) {
      this.view = view;
      this.range = range;
      this.direction = direction;
    }

    EntryCursor open(KeyRange gap) {
      // The pages of a repeated stream start at other keys each time, but within the previous
      // page's span.
      if (isFirst && (followsSpan(gap) || isRepeated(range.start()))) {
        bytesLeft = bytesMax / WALK_PART;
      }
      isFirst = false;
      return bytesLeft > 0
          ? new CacheFillingCursor(view.snapshot(), gap, direction, this::fill)
          : new LatestCursor(view.snapshot(), gap, direction);
    }

    private boolean followsSpan(KeyRange gap) {
      return direction == Direction.ASCENDING && !gap.start().equals(range.start());
    }

    private boolean fill(CachedRange span) {
      add(span, view.revision());
      bytesLeft -= span.bytes();
      return bytesLeft > 0;
    }
  }

  /** Whether a recent scan started at {@code start}. */
  private boolean isRepeated(Bytes start) {
    if (walks.size() > WALKS_REMEMBERED) {
      walks.clear();
    }
    return !walks.add(start.hashCode());
  }

  /** Adds the result of a scan at {@code revision}, unless the changes since are forgotten. */
  private void add(CachedRange span, long revision) {
    // A slow scan has missed many changes. Apply must not wait while the scan catches up with them.
    State seen = state;
    List<KeyChange> missed = seen.changesAfter(revision, span.range());
    if (missed == null) {
      return;
    }
    CachedRange updated = span.after(missed);
    lock.lock();
    try {
      missed = state.changesAfter(seen.newest().revision(), span.range());
      if (missed != null) {
        spans.add(updated.after(missed));
        publish();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Applies the changes that are about to be published as {@code revision}. */
  public void update(BatchChanges batch, long revision) {
    lock.lock();
    try {
      KeyRange unlisted = batch.unlisted();
      if (unlisted != null) {
        spans.cut(unlisted);
        recent.forgetUpTo(revision);
      }
      for (BatchChanges.Listed listed : batch.listed()) {
        recent.add(listed.change());
        spans.update(listed.change().key(), listed.indexed());
      }
      publish();
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void publish() {
    state = new State(spans.tree(), recent.newest(), recent.horizon());
  }
}
