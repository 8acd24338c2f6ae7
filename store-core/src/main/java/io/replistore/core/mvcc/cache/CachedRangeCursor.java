package io.replistore.core.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.codec.IndexEntry;
import io.replistore.core.mvcc.read.EntryCursor;
import io.replistore.core.storage.StorageSnapshot;
import org.jspecify.annotations.Nullable;

/** Iterates over cached spans while they are contiguous, then continues in the storage. */
final class CachedRangeCursor implements EntryCursor {
  private final RangeCache cache;
  private final StorageSnapshot snapshot;
  private final long revision;
  private final @Nullable Bytes end;
  private CachedRange span;

  /** The current position in the span. */
  private int at;

  /** The position after the span's last key within the range. */
  private int to;

  private @Nullable EntryCursor rest;

  /** A cursor that begins in {@code first}, which holds the start of {@code range}. */
  CachedRangeCursor(
      RangeCache cache,
      StorageSnapshot snapshot,
      KeyRange range,
      long revision,
      CachedRange first) {
    this.cache = cache;
    this.snapshot = snapshot;
    this.revision = revision;
    this.end = range.endExclusive();
    this.span = first;
    this.at = first.indexOf(range.start());
    this.to = endIndex(first);
    settle();
  }

  private int endIndex(CachedRange in) {
    return end == null || !in.reaches(end) ? in.size() : in.indexOf(end);
  }

  /** Moves past the current span once it is exhausted. */
  private void settle() {
    while (at == to) {
      Bytes next = span.end();
      if (next == null || (end != null && next.compareTo(end) >= 0)) {
        return;
      }
      CachedRange following = cache.find(next, revision);
      if (following == null) {
        KeyRange left = end == null ? KeyRange.atLeast(next) : KeyRange.closedOpen(next, end);
        rest = cache.walkAndAdd(snapshot, left, revision);
        return;
      }
      span = following;
      at = following.indexOf(next); // It may start earlier if it was added during this scan.
      to = endIndex(following);
    }
  }

  @Override
  public boolean isValid() {
    return rest == null ? at < to : rest.isValid();
  }

  @Override
  public void next() {
    if (rest == null) {
      at++;
      settle();
    } else {
      rest.next();
    }
  }

  @Override
  public Bytes key() {
    return rest == null ? span.get(at).key() : rest.key();
  }

  @Override
  public IndexEntry entry() {
    return rest == null ? span.get(at).entry() : rest.entry();
  }

  @Override
  public void close() {
    if (rest != null) {
      rest.close();
    }
  }
}
