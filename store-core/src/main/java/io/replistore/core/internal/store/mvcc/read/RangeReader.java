package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.RevisionFilter;
import io.replistore.api.kv.Sort;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range: filters, sorts, applies the limit, and counts. In key order, ascending or
 * descending, the reader stops at the limit. For any other order, the reader scans the range and
 * keeps the best entries so far. Every entry that is held in memory is counted, and the read fails
 * when the entries exceed the response size limit.
 */
public final class RangeReader {
  private RangeReader() {}

  /**
   * Reads {@code range} at the revision in the options, or at the newest revision if the options
   * name none.
   *
   * @throws io.replistore.api.error.CompactedException if that revision is compacted
   * @throws io.replistore.api.error.FutureRevisionException if that revision does not exist yet
   * @throws io.replistore.api.error.ResponseTooLargeException if {@code meter} rejects the response
   */
  public static RangePage read(
      KeyReader reader, KeyRange range, RangeOptions options, ResponseSize meter) {
    return read(reader, range, options, meter, true);
  }

  /**
   * The same, but unless {@code countsAll}, a read in key order counts only the keys that it
   * visits.
   */
  public static RangePage read(
      KeyReader reader,
      KeyRange range,
      RangeOptions options,
      ResponseSize meter,
      boolean countsAll) {
    long at = options.read().atRevision().map(Revision::value).orElse(reader.revision());
    reader.checkReadable(at);
    if (range.isEmpty()) {
      return new RangePage(List.of(), false, 0);
    }
    if (range.isSingle()) {
      return readSingle(reader, range.start(), at, options, meter);
    }
    if (options.projection() == Projection.COUNT_ONLY) {
      return new RangePage(List.of(), false, count(reader, range, at));
    }
    if (options.sort().target() != Sort.Target.KEY) {
      return readSorted(reader, range, at, options, meter);
    }
    // The history is slower to read backwards, which only pays if the read can stop early.
    boolean isPastAndReversed = at != reader.revision() && options.sort().descending();
    if (isPastAndReversed && options.limit() == RangeOptions.UNLIMITED) {
      try (EntryCursor cursor = reader.cursorAt(range, at)) {
        RangePage all = readInKeyOrder(reader, cursor, options, meter);
        return new RangePage(all.keyValues().reversed(), false, all.count());
      }
    }
    try (Scan scan = new Scan(reader, range, at, Direction.of(options.sort()))) {
      RangePage first = readInKeyOrder(reader, scan.cursor(), options, meter);
      if (!first.more() || !countsAll) {
        return first;
      }
      scan.passed = first.count();
      long count = isPastAndReversed ? count(reader, range, at) : reader.count(range, at, scan);
      return new RangePage(first.keyValues(), true, count);
    }
  }

  /**
   * Which part of each entry is held in memory. Sorting by value needs the values, even if they are
   * not returned.
   */
  public static Projection held(RangeOptions options) {
    return options.sort().target() == Sort.Target.VALUE ? Projection.FULL : options.projection();
  }

  /**
   * Reads the first entries of {@code range} at {@code at}, as many as {@code size} allows. The
   * {@code count} of the result is only the number of returned entries, because the rest of the
   * range is not read.
   */
  public static RangePage readPage(
      KeyReader reader, KeyRange range, RangeOptions options, long at, PageSize size) {
    reader.checkReadable(at);
    List<KeyValue> found = new ArrayList<>();
    long bytes = 0;
    try (EntryCursor cursor = reader.cursorAt(range, at, Direction.of(options.sort()))) {
      for (; cursor.isValid() && found.size() < size.entriesMax(); cursor.next()) {
        IndexEntry entry = cursor.entry();
        if (!matches(entry, options.filter())) {
          continue;
        }
        Bytes key = cursor.key();
        bytes += key.length() + ResponseSize.valueBytes(entry, options.projection());
        if (bytes > size.bytesMax() && !found.isEmpty()) {
          break;
        }
        found.add(project(reader, key, entry, options.projection()));
      }
      return new RangePage(found, cursor.isValid(), found.size());
    }
  }

  /**
   * The largest size of a page. A page always contains at least one entry, however large.
   *
   * @param entriesMax positive
   * @param bytesMax of keys and values
   */
  public record PageSize(int entriesMax, int bytesMax) {}

  private static RangePage readSingle(
      KeyReader reader, Bytes key, long at, RangeOptions options, ResponseSize meter) {
    IndexEntry entry = reader.entryAt(key, at);
    if (entry == null) {
      return new RangePage(List.of(), false, 0);
    }
    boolean returned =
        options.projection() != Projection.COUNT_ONLY && matches(entry, options.filter());
    if (!returned) {
      return new RangePage(List.of(), false, 1);
    }
    meter.add(key.length(), ResponseSize.valueBytes(entry, options.projection()));
    KeyValue found = project(reader, key, entry, options.projection());
    return new RangePage(List.of(found), false, 1);
  }

  /** Reads up to the limit, and counts only the keys up to there. */
  private static RangePage readInKeyOrder(
      KeyReader reader, EntryCursor cursor, RangeOptions options, ResponseSize meter) {
    List<KeyValue> found = new ArrayList<>();
    long count = 0;
    boolean more = false;
    for (; cursor.isValid() && !more; cursor.next(), count++) {
      IndexEntry entry = cursor.entry();
      if (!matches(entry, options.filter())) {
        continue;
      }
      if (found.size() < options.limit()) {
        Bytes key = cursor.key();
        meter.add(key.length(), ResponseSize.valueBytes(entry, options.projection()));
        found.add(project(reader, key, entry, options.projection()));
      } else {
        more = true;
      }
    }
    return new RangePage(found, more, count);
  }

  private static RangePage readSorted(
      KeyReader reader, KeyRange range, long at, RangeOptions options, ResponseSize meter) {
    BestEntries best = new BestEntries(reader, options, meter);
    long count = 0;
    try (EntryCursor cursor = reader.cursorAt(range, at)) {
      for (; cursor.isValid(); cursor.next(), count++) {
        IndexEntry entry = cursor.entry();
        if (matches(entry, options.filter())) {
          best.offer(cursor.key(), entry);
        }
      }
    }
    List<KeyValue> found =
        best.sorted()
            .map(each -> project(reader, each.key(), each.entry(), options.projection()))
            .toList();
    return new RangePage(found, best.hasMore(), count);
  }

  static boolean matches(IndexEntry entry, RevisionFilter filter) {
    return filter.equals(RevisionFilter.NONE)
        || (atLeast(entry.mod(), filter.minMod())
            && atMost(entry.mod(), filter.maxMod())
            && atLeast(entry.create(), filter.minCreate())
            && atMost(entry.create(), filter.maxCreate()));
  }

  private static boolean atLeast(long value, Optional<Revision> bound) {
    return bound.isEmpty() || value >= bound.get().value();
  }

  private static boolean atMost(long value, Optional<Revision> bound) {
    return bound.isEmpty() || value <= bound.get().value();
  }

  private static KeyValue project(
      KeyReader reader, Bytes key, IndexEntry entry, Projection projection) {
    Bytes value = projection == Projection.FULL ? reader.value(key, entry) : Bytes.empty();
    return entry.toKeyValue(key, value);
  }

  private static long count(KeyReader reader, KeyRange range, long at) {
    try (Scan scan = new Scan(reader, range, at, Direction.ASCENDING)) {
      return reader.count(range, at, scan);
    }
  }

  /** Opens its cursor on demand, because a cached count needs none. */
  private static final class Scan implements KeyCounter, AutoCloseable {
    private final Supplier<EntryCursor> opener;
    private @Nullable EntryCursor cursor;
    private long passed;

    Scan(KeyReader reader, KeyRange range, long at, Direction direction) {
      opener = () -> reader.cursorAt(range, at, direction);
    }

    EntryCursor cursor() {
      if (cursor == null) {
        cursor = opener.get();
      }
      return cursor;
    }

    @Override
    public long advance(long keysMax) {
      EntryCursor rest = cursor();
      for (long left = keysMax; left > 0 && rest.isValid(); left--, rest.next()) {
        passed++;
      }
      return rest.isValid() ? -1 : passed;
    }

    @Override
    public void close() {
      if (cursor != null) {
        cursor.close();
      }
    }
  }
}
