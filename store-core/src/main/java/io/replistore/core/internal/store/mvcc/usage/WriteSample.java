package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A sample of the revisions table. It reveals what the shape of the keys does not: a hot key or a
 * large folder among a million siblings. It only guides {@link TrieSampler}, so it may be biased.
 */
final class WriteSample {
  private static final int PROBES_MAX = 4_096;
  private static final int RECORDS_PER_PROBE = 8;
  private static final int RETAINED_COST = 16;

  /** Smaller shares are noise. */
  private static final double SHARE_MIN = 0.01;

  private final NavigableMap<byte[], Long> bytesByPosition = new TreeMap<>(Arrays::compareUnsigned);
  private final KeyRange keys;
  private final Effort effort;
  private long totalBytes;

  /** The revisions from {@code low} to {@code high}, inclusive. */
  private record Span(long low, long high) {}

  WriteSample(KeyRange keys, Effort effort) {
    this.keys = keys;
    this.effort = effort;
  }

  /** Bisects the revisions breadth-first, omitting the gaps that compactions and restores leave. */
  void collect(ReadView view, long steps) {
    long limit = effort.spent() + steps;
    long compacted = Math.max(0, view.compactRevision());
    Deque<Span> spans =
        new ArrayDeque<>(List.of(new Span(0, compacted), new Span(compacted + 1, view.revision())));
    byte[] from = RevisionCodec.lowest(0);
    byte[] to = RevisionCodec.lowest(view.revision() + 1);
    try (StorageIterator up = view.snapshot().iterator(Table.REVISIONS, from, to);
        StorageIterator down = view.snapshot().descendingIterator(Table.REVISIONS, from, to)) {
      for (int i = 0; i < PROBES_MAX && !spans.isEmpty() && effort.spent() < limit; i++) {
        Span span = spans.remove();
        long middle = (span.low() + span.high()) >>> 1;
        long above = seek(up, middle, view.revision() + 1);
        long below = above == middle ? middle - 1 : seek(down, middle, -1);
        if (above <= span.high()) {
          probe(up);
        }
        if (above < span.high()) {
          spans.add(new Span(above + 1, span.high()));
        }
        if (below >= span.low()) {
          spans.add(new Span(span.low(), below));
        }
      }
    }
  }

  private long seek(StorageIterator records, long revision, long otherwise) {
    effort.seek();
    records.seek(RevisionCodec.lowest(revision));
    return records.isValid() ? RevisionCodec.main(records.key()) : otherwise;
  }

  private void probe(StorageIterator records) {
    for (int i = 0; i < RECORDS_PER_PROBE && records.isValid(); i++) {
      byte[] record = records.value();
      effort.read(record.length);
      Bytes key = RecordCodec.key(record);
      long bytes = StoreSize.ofVersion(0, record.length);
      if (keys.contains(key)
          && bytesByPosition.put(HistoryCodec.key(key, RevisionCodec.main(records.key())), bytes)
              == null) {
        totalBytes += bytes;
        // Retained keys cost more, which bounds their memory.
        effort.read(RETAINED_COST * key.length());
      }
      records.next();
    }
  }

  /** The share of the sampled bytes between two index positions, inclusive; 0 if it is small. */
  double share(byte[] first, byte[] last) {
    long bytes =
        bytesByPosition.subMap(first, true, last, true).values().stream()
            .mapToLong(Long::longValue)
            .sum();
    double share = (double) bytes / (double) Math.max(1, totalBytes);
    return share < SHARE_MIN ? 0 : share;
  }
}
