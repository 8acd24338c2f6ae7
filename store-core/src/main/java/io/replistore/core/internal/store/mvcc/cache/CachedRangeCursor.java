package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Iterates over the cached spans in a range, and over the storage in the gaps between them. */
final class CachedRangeCursor implements EntryCursor {
  private final @Nullable SpanTree spans;
  private final Direction direction;
  private final Function<KeyRange, EntryCursor> gaps;

  /**
   * The cursor of the current part, if that part is a span. The exact type lets the calls for each
   * key be inlined.
   */
  private CachedRange.@Nullable Cursor cached;

  /** The cursor of the current part, if that part is a gap. */
  private EntryCursor stored = EntryCursor.NONE;

  /** What follows the current part. */
  private KeyRange rest;

  CachedRangeCursor(
      @Nullable SpanTree spans,
      KeyRange range,
      Direction direction,
      Function<KeyRange, EntryCursor> gaps) {
    this.spans = spans;
    this.direction = direction;
    this.gaps = gaps;
    this.rest = range;
    try {
      settle();
    } catch (RuntimeException | Error e) {
      close(); // The caller cannot close the stored cursor, which would keep the database open.
      throw e;
    }
  }

  private void settle() {
    while (!isValid() && !rest.isEmpty()) {
      close();
      if (direction == Direction.ASCENDING) {
        openLowest();
      } else {
        openHighest();
      }
    }
  }

  private void openLowest() {
    CachedRange span = SpanTree.firstFrom(spans, rest.start());
    if (span == null || !Bounds.isBelow(span.start(), rest.endExclusive())) {
      openGap(rest);
    } else {
      open(Bounds.between(rest.start(), span.start()), span);
    }
  }

  private void openHighest() {
    CachedRange span = SpanTree.lastBelow(spans, rest.endExclusive());
    if (span == null || !Bounds.isBelow(rest.start(), span.end())) {
      openGap(rest);
    } else {
      open(Bounds.between(span.end(), rest.endExclusive()), span);
    }
  }

  /** Opens the {@code gap} before {@code span}, or the span if there is no gap. */
  private void open(KeyRange gap, CachedRange span) {
    if (gap.isEmpty()) {
      cached = span.cursor(rest, direction);
      rest = Bounds.rest(rest, span.range(), direction);
    } else {
      openGap(gap);
    }
  }

  private void openGap(KeyRange gap) {
    rest = Bounds.rest(rest, gap, direction);
    stored = gaps.apply(gap);
  }

  @Override
  public boolean isValid() {
    return cached != null ? cached.isValid() : stored.isValid();
  }

  @Override
  public void next() {
    if (cached != null) {
      cached.next();
    } else {
      stored.next();
    }
    settle();
  }

  @Override
  public Bytes key() {
    return cached != null ? cached.key() : stored.key();
  }

  @Override
  public IndexEntry entry() {
    return cached != null ? cached.entry() : stored.entry();
  }

  @Override
  public void close() {
    EntryCursor finished = stored;
    cached = null;
    stored = EntryCursor.NONE;
    finished.close();
  }
}
