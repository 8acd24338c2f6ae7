package io.replistore.gateway.auth;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A set of key ranges. Adjacent ranges are merged: together they may contain a third one. */
final class PermittedRanges {
  private final NavigableMap<Bytes, KeyRange> byStart = new TreeMap<>();
  private final List<KeyRange> others = new ArrayList<>();

  PermittedRanges(List<KeyRange> ranges) {
    ranges.stream()
        .filter(range -> !range.isEmpty())
        .sorted(Comparator.comparing(KeyRange::start))
        .forEach(this::add);
    findOthers();
  }

  /** Adds a range that does not start before the others. */
  private void add(KeyRange range) {
    Map.Entry<Bytes, KeyRange> last = byStart.lastEntry();
    if (last == null || isBelow(last.getValue().endExclusive(), range.start())) {
      byStart.put(range.start(), range);
    } else if (!reaches(last.getValue(), range.endExclusive())) {
      byStart.put(last.getKey(), joined(last.getKey(), range.endExclusive()));
    }
  }

  private static KeyRange joined(Bytes start, @Nullable Bytes end) {
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  private static boolean isBelow(@Nullable Bytes end, Bytes start) {
    return end != null && end.compareTo(start) < 0;
  }

  private static boolean reaches(KeyRange range, @Nullable Bytes end) {
    Bytes own = range.endExclusive();
    return own == null || (end != null && own.compareTo(end) >= 0);
  }

  private void findOthers() {
    Bytes from = KeyRange.all().start();
    for (KeyRange range : byStart.values()) {
      if (isBelow(from, range.start())) {
        others.add(KeyRange.closedOpen(from, range.start()));
      }
      Bytes end = range.endExclusive();
      if (end == null) {
        return;
      }
      from = end;
    }
    others.add(KeyRange.atLeast(from));
  }

  /** The ranges of this set, in order. */
  List<KeyRange> all() {
    return List.copyOf(byStart.values());
  }

  /** The complement of this set. */
  List<KeyRange> others() {
    return others;
  }

  /** The smallest range that contains all of these. */
  KeyRange span() {
    Map.Entry<Bytes, KeyRange> last = byStart.lastEntry();
    return last == null
        ? KeyRange.none()
        : joined(byStart.firstKey(), last.getValue().endExclusive());
  }

  /** Whether all keys of {@code range} are here. */
  boolean contains(KeyRange range) {
    Map.Entry<Bytes, KeyRange> before = byStart.floorEntry(range.start());
    return range.isEmpty() || (before != null && reaches(before.getValue(), range.endExclusive()));
  }
}
