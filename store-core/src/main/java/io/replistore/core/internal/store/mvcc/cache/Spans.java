package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.common.util.AvlTree;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Edits a {@link SpanTree}: splits large spans, joins small spans, and evicts. Not thread-safe. */
final class Spans {
  private final long bytesMax;
  private @Nullable SpanTree tree;

  /** The clock hand for eviction, which moves downward; null is above all keys. */
  private @Nullable Bytes hand;

  Spans(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  @Nullable SpanTree tree() {
    return tree;
  }

  /** Adds {@code span} in place of whatever covers its range. */
  void add(CachedRange span) {
    if (span.bytes() <= bytesMax) {
      cut(span.range());
      put(joined(span));
      evict();
    }
  }

  /** Sets the version of {@code key} if a span covers it; null deletes the key. */
  void update(Bytes key, @Nullable IndexEntry entry) {
    CachedRange span = SpanTree.firstFrom(tree, key);
    if (span != null && span.start().compareTo(key) <= 0) {
      CachedRange changed = span.with(key, entry);
      put(entry == null ? joined(changed) : changed);
      evict();
    }
  }

  /** Stops covering {@code range}. */
  void cut(KeyRange range) {
    Bytes start = range.start();
    Bytes end = range.endExclusive();
    CachedRange span = SpanTree.firstFrom(tree, start);
    while (span != null && Bounds.isBelow(span.start(), end)) {
      remove(span);
      if (Bounds.isBelow(span.start(), start)) {
        put(span.part(span.start(), start));
      }
      if (end != null && Bounds.isBelow(end, span.end())) {
        put(span.part(end, span.end()));
      }
      span = SpanTree.firstFrom(tree, start);
    }
  }

  /** Absorbs small neighbors; otherwise a queue would leave a trail of empty spans. */
  private CachedRange joined(CachedRange span) {
    Bytes end = span.end();
    CachedRange below = SpanTree.lastBelow(tree, span.start());
    CachedRange above = end == null ? null : SpanTree.firstFrom(tree, end);
    CachedRange joined = span;
    if (below != null && canJoin(below, joined)) {
      remove(span);
      joined = below.followedBy(joined);
    }
    if (above != null && canJoin(joined, above)) {
      remove(above);
      joined = joined.followedBy(above);
    }
    return joined;
  }

  private static boolean canJoin(CachedRange low, CachedRange high) {
    return low.size() + high.size() <= RangeCache.SPAN_KEYS_MAX
        && Objects.equals(low.end(), high.start());
  }

  private void put(CachedRange span) {
    if (span.size() <= 2 * RangeCache.SPAN_KEYS_MAX) {
      tree = AvlTree.put(tree, new SpanTree(span));
      return;
    }
    Bytes middle = span.get(span.size() / 2).key();
    CachedRange upper = span.part(middle, span.end());
    upper.setUsed(false); // Growth by writes must not displace the spans that are read.
    put(span.part(span.start(), middle));
    put(upper);
  }

  private void remove(CachedRange span) {
    tree = AvlTree.remove(tree, span.start());
  }

  private void evict() {
    while (SpanTree.bytes(tree) > bytesMax) {
      CachedRange next = SpanTree.lastBelow(tree, hand);
      hand = next == null ? null : next.start();
      if (next != null && next.isUsed()) {
        next.setUsed(false);
      } else if (next != null) {
        remove(next);
      }
    }
  }
}
