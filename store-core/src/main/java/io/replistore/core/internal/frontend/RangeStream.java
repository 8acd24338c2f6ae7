package io.replistore.core.internal.frontend;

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
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a range at one revision. Only one page is in memory at a time, and nothing has to
 * be closed.
 */
public final class RangeStream implements Iterator<KeyValue> {
  private final Function<KeyRange, RangePage> pages;

  /** The part of the range that was not read yet; null if there is none. */
  private @Nullable KeyRange rest;

  private Iterator<KeyValue> page = List.<KeyValue>of().iterator();

  private RangeStream(KeyRange range, Function<KeyRange, RangePage> pages) {
    this.pages = pages;
    this.rest = range.isEmpty() ? null : range;
  }

  /** Checks that entries can be streamed in the order asked for. */
  public static void checkOptions(RangeOptions options) {
    if (!options.sort().equals(Sort.BY_KEY)) {
      throw new InvalidArgumentException(
          "sort", options.sort().toString(), "must be ascending key order for a stream");
    }
    if (options.projection() == Projection.COUNT_ONLY) {
      throw new InvalidArgumentException(
          "projection", options.projection().toString(), "must return entries for a stream");
    }
  }

  /**
   * Streams what {@code pages} returns: the first entries of a range, always at the same revision.
   */
  public static Stream<KeyValue> open(
      KeyRange range, RangeOptions options, Function<KeyRange, RangePage> pages) {
    Iterator<KeyValue> entries = new RangeStream(range, pages);
    int traits = Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.NONNULL;
    Stream<KeyValue> stream =
        StreamSupport.stream(Spliterators.spliteratorUnknownSize(entries, traits), false);
    return options.limit() == RangeOptions.UNLIMITED ? stream : stream.limit(options.limit());
  }

  @Override
  public boolean hasNext() {
    while (!page.hasNext() && rest != null) {
      page = readPage(rest).iterator();
    }
    return page.hasNext();
  }

  private List<KeyValue> readPage(KeyRange range) {
    RangePage read = pages.apply(range);
    List<KeyValue> entries = read.keyValues();
    rest = read.more() ? range.after(entries.getLast().key()) : null;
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
