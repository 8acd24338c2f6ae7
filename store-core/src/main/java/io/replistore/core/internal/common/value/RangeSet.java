package io.replistore.core.internal.common.value;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A set of keys, stored as ranges. Adjacent and overlapping ranges are merged. */
public final class RangeSet {
  /** Maps the start of each range to its end; empty for a range without an end. */
  private final TreeMap<Bytes, Optional<Bytes>> ranges = new TreeMap<>();

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  public boolean contains(Bytes key) {
    Map.Entry<Bytes, Optional<Bytes>> range = ranges.floorEntry(key);
    return range != null && isBelow(key, range.getValue());
  }

  private static boolean isBelow(Bytes key, Optional<Bytes> end) {
    return end.isEmpty() || key.compareTo(end.get()) < 0;
  }

  /** Adds the keys of {@code range}, which is not empty. */
  public void add(KeyRange range) {
    Bytes start = range.start();
    Optional<Bytes> end = Optional.ofNullable(range.endExclusive());
    Map.Entry<Bytes, Optional<Bytes>> before = ranges.floorEntry(start);
    if (before != null && !isAbove(start, before.getValue())) {
      start = before.getKey();
      end = later(end, before.getValue());
    }
    Iterator<Map.Entry<Bytes, Optional<Bytes>>> after =
        ranges.tailMap(start, true).entrySet().iterator();
    while (after.hasNext()) {
      Map.Entry<Bytes, Optional<Bytes>> next = after.next();
      if (isAbove(next.getKey(), end)) {
        break;
      }
      end = later(end, next.getValue());
      after.remove();
    }
    ranges.put(start, end);
  }

  /** The ranges in order, no two of which touch. */
  public List<KeyRange> toList() {
    List<KeyRange> all = new ArrayList<>();
    ranges.forEach((start, end) ->
        all.add(end.isEmpty() ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end.get())));
    return all;
  }

  private static boolean isAbove(Bytes key, Optional<Bytes> end) {
    return end.isPresent() && key.compareTo(end.get()) > 0;
  }

  private static Optional<Bytes> later(Optional<Bytes> one, Optional<Bytes> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return Optional.empty();
    }
    return one.get().compareTo(other.get()) >= 0 ? one : other;
  }
}
