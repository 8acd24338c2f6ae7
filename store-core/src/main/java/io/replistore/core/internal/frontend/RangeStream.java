package io.replistore.core.internal.frontend;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.Sort;
import io.replistore.core.internal.common.value.RangePage;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Iterates over a range at one revision. Only one page is in memory at a time, and nothing has to
 * be closed.
 */
public final class RangeStream implements Iterator<KeyValue> {
  private final Function<KeyRange, RangePage> pages;
  private final boolean descending;

  /** The part of the range that was not read yet. */
  private KeyRange rest;

  private Iterator<KeyValue> page = List.<KeyValue>of().iterator();

  private RangeStream(KeyRange range, boolean descending, Function<KeyRange, RangePage> pages) {
    this.pages = pages;
    this.descending = descending;
    this.rest = range;
  }

  /** Checks that entries can be streamed in the order asked for. */
  public static void checkOptions(RangeOptions options) {
    if (options.sort().target() != Sort.Target.KEY) {
      throw new InvalidArgumentException(
          "sort",
          options.sort().toString(),
          "must be by key, ascending or descending, for a stream");
    }
    if (options.projection() == Projection.COUNT_ONLY) {
      throw new InvalidArgumentException(
          "projection", options.projection().toString(), "must return entries for a stream");
    }
  }

  /**
   * Streams what {@code pages} returns: the first entries of a range in the order of {@code
   * options}, always at the same revision.
   */
  public static Stream<KeyValue> open(
      KeyRange range, RangeOptions options, Function<KeyRange, RangePage> pages) {
    Iterator<KeyValue> entries = new RangeStream(range, options.sort().descending(), pages);
    int traits = Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL;
    Stream<KeyValue> stream =
        StreamSupport.stream(Spliterators.spliteratorUnknownSize(entries, traits), false);
    return options.limit() == RangeOptions.UNLIMITED ? stream : stream.limit(options.limit());
  }

  @Override
  public boolean hasNext() {
    while (!page.hasNext() && !rest.isEmpty()) {
      page = readPage(rest).iterator();
    }
    return page.hasNext();
  }

  private List<KeyValue> readPage(KeyRange range) {
    RangePage read = pages.apply(range);
    List<KeyValue> entries = read.keyValues();
    if (read.more()) {
      Bytes last = entries.getLast().key();
      rest = descending ? range.before(last) : range.after(last);
    } else {
      rest = KeyRange.none();
    }
    return entries;
  }

  @Override
  public KeyValue next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return page.next();
  }
}
