package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.mvcc.read.Direction;
import org.jspecify.annotations.Nullable;

/** Arithmetic on the bounds of key ranges. An end is exclusive, and null if unbounded. */
final class Bounds {
  private static final Bytes ZERO = Bytes.of((byte) 0);

  private Bounds() {}

  /** The lowest key above {@code key}. */
  static Bytes after(Bytes key) {
    return key.concat(ZERO);
  }

  static boolean isBelow(Bytes key, @Nullable Bytes end) {
    return end == null || key.compareTo(end) < 0;
  }

  /** The keys from {@code start} to {@code end}; none if {@code start} is an unbounded end. */
  static KeyRange between(@Nullable Bytes start, @Nullable Bytes end) {
    if (start == null || !isBelow(start, end)) {
      return KeyRange.none();
    }
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  /** The part of {@code range} that a scan has left after {@code first}. Neither is empty. */
  static KeyRange rest(KeyRange range, KeyRange first, Direction direction) {
    return direction == Direction.ASCENDING
        ? between(first.endExclusive(), range.endExclusive())
        : between(range.start(), first.start());
  }
}
