package io.replistore.gateway.service.kv;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeOptions;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.translate.Wire;
import java.util.Iterator;
import java.util.stream.Stream;

/** Reads a range at one revision in parts, and holds no entries in between. Not thread-safe. */
final class RangeCursor {
  /** A part ends with the entry that reaches this size. */
  private static final int PART_BYTES = SendBudget.STREAM_MAX / 2;

  /** Small entries take much more heap than their size. */
  private static final int PART_ENTRIES_MAX = 1_000;

  private final KeyValueStore store;
  private final RangeOptions options;
  private KeyRange rest;
  private long left;

  /** Follows the size of the entries, so that the store reads few that the part cannot take. */
  private int partEntries = PART_ENTRIES_MAX;

  /** A cursor over the first {@code entries} of {@code range}, which must have as many. */
  RangeCursor(KeyValueStore store, KeyRange range, RangeOptions options, long entries) {
    this.store = store;
    this.rest = range;
    this.options = options;
    this.left = entries;
  }

  RangeCursor copy() {
    return new RangeCursor(store, rest, options, left);
  }

  boolean hasNext() {
    return left > 0;
  }

  /** The next entries; none at the end. */
  RangeResponse.Builder next() {
    RangeResponse.Builder part = RangeResponse.newBuilder();
    if (!hasNext()) {
      return part;
    }
    long bytes = 0;
    KeyValue last;
    try (Stream<KeyValue> read =
        store.stream(rest, o -> options.limit(Math.min(left, partEntries)))) {
      Iterator<KeyValue> entries = read.iterator();
      do {
        last = entries.next();
        part.addKvs(Wire.keyValue(last));
        bytes += last.key().length() + last.value().length();
      } while (bytes < PART_BYTES && entries.hasNext());
    }
    left -= part.getKvsCount();
    partEntries =
        bytes < PART_BYTES ? Math.min(2 * partEntries, PART_ENTRIES_MAX) : part.getKvsCount();
    rest = rest.after(last.key());
    return part;
  }
}
