package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.KeyReader.Found;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Selects the first entries in a sort order, and never holds more of them than the limit. */
final class BestEntries {
  private final KeyReader reader;
  private final RangeOptions options;
  private final ResponseSize meter;
  private final Comparator<Found> order;
  private final PriorityQueue<Found> worstFirst;
  private boolean more;

  /** Creates an empty selection. {@code meter} counts the entries that are held at any time. */
  BestEntries(KeyReader reader, RangeOptions options, ResponseSize meter) {
    this.reader = reader;
    this.options = options;
    this.meter = meter;
    this.order = order(options.sort());
    this.worstFirst = new PriorityQueue<>(order.reversed());
  }

  /** The requested order, with ties in ascending key order. */
  private Comparator<Found> order(Sort sort) {
    Comparator<Found> ascending =
        switch (sort.target()) {
          case KEY -> Comparator.comparing(Found::key);
          case VERSION -> Comparator.comparingLong(found -> found.entry().version());
          case CREATE_REVISION -> Comparator.comparingLong(found -> found.entry().create());
          case MOD_REVISION -> Comparator.comparingLong(found -> found.entry().mod());
          case VALUE -> Comparator.comparing(found -> reader.value(found.key(), found.entry()));
        };
    return (sort.descending() ? ascending.reversed() : ascending).thenComparing(Found::key);
  }

  void offer(Bytes key, IndexEntry entry) {
    Found candidate = new Found(key, held(key, entry));
    if (worstFirst.size() == options.limit()) {
      more = true;
      if (order.compare(candidate, worstFirst.element()) > 0) {
        return;
      }
      Found worst = worstFirst.remove();
      meter.remove(worst.key().length(), valueBytes(worst.entry()));
    }
    meter.add(key.length(), valueBytes(entry));
    worstFirst.add(candidate);
  }

  private IndexEntry held(Bytes key, IndexEntry entry) {
    if (options.sort().target() == Sort.Target.VALUE) {
      return entry.withValue(reader.value(key, entry));
    }
    return options.projection() == RangeOptions.Projection.FULL ? entry : entry.withoutValue();
  }

  private int valueBytes(IndexEntry entry) {
    return ResponseSize.valueBytes(entry, RangeReader.held(options));
  }

  /** Whether more entries were offered than the limit. */
  boolean hasMore() {
    return more;
  }

  Stream<Found> sorted() {
    return worstFirst.stream().sorted(order);
  }
}
