package io.replistore.api.view;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * The key bounds of a {@link SnapshotMap}.
 *
 * @param low the lower bound, inclusive; null for none
 * @param high the upper bound, exclusive; null for none
 */
record Bounds(@Nullable Bytes low, @Nullable Bytes high) {
  static final Bounds NONE = new Bounds(null, null);

  boolean contains(Bytes key) {
    return (low == null || key.compareTo(low) >= 0) && (high == null || key.compareTo(high) < 0);
  }

  /** Whether {@code key} is in the map, or at one of its ends. */
  boolean touches(Bytes key) {
    return (low == null || after(key).compareTo(low) >= 0)
        && (high == null || key.compareTo(high) <= 0);
  }

  /** The lowest sequence above {@code key}. */
  static Bytes after(Bytes key) {
    return key.concat(KeyRange.all().start());
  }

  /** Returns a copy with a new lower bound. */
  Bounds from(Bytes key, boolean inclusive) {
    return new Bounds(inclusive ? key : after(key), high);
  }

  /** Returns a copy with a new upper bound. */
  Bounds until(Bytes key, boolean inclusive) {
    return new Bounds(low, inclusive ? after(key) : key);
  }

  KeyRange range() {
    Bytes first = KeyRange.all().start();
    Bytes start = low == null || low.isEmpty() ? first : low;
    if (high == null) {
      return KeyRange.atLeast(start);
    }
    return start.compareTo(high) < 0 ? KeyRange.closedOpen(start, high) : KeyRange.none();
  }
}
