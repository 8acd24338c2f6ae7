package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeOptions.Projection;
import io.replistore.api.kv.Sort;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Sums the size of the entries in one response and throws as soon as the sum exceeds the limit. A
 * response with a single entry is always allowed, so that every key that can be put can also be
 * read. Not thread-safe.
 *
 * <p>Only the value lengths are needed, and the index has them. A response can therefore be
 * measured before any value is read, and every member gets the same result even without building
 * the response.
 */
public final class ResponseSize {
  /** The approximate size of an entry on the heap, in addition to its key and its value. */
  public static final int ENTRY_OVERHEAD_BYTES = 128;

  private final long bytesMax;
  private final LongConsumer space;
  private long bytes;
  private long entries;

  public ResponseSize(long bytesMax) {
    this(bytesMax, size -> {});
  }

  /**
   * A meter for a response that shares a memory budget with others.
   *
   * @param space called with the new size before the response grows; may throw to reject the
   *     response
   */
  public ResponseSize(long bytesMax, LongConsumer space) {
    this.bytesMax = bytesMax;
    this.space = space;
  }

  /** A meter for a response that was already measured. */
  public static ResponseSize unlimited() {
    return new ResponseSize(Long.MAX_VALUE);
  }

  /**
   * Adds an entry.
   *
   * @throws ResponseTooLargeException if the response is now too large and this is not its first
   *     entry
   */
  public void add(int keyBytes, int valueBytes) {
    bytes += (long) ENTRY_OVERHEAD_BYTES + keyBytes + valueBytes;
    if (bytes > bytesMax && entries > 0) {
      throw new ResponseTooLargeException(bytesMax, bytes);
    }
    space.accept(bytes);
    entries++;
  }

  /** Removes an entry that was added. */
  void remove(int keyBytes, int valueBytes) {
    bytes -= (long) ENTRY_OVERHEAD_BYTES + keyBytes + valueBytes;
    entries--;
  }

  /**
   * Adds the entries that a read of {@code range} would have to hold in memory, without reading any
   * value unless the read sorts by value.
   *
   * @param counts selects the keys to add; other keys are ignored, also for the limit of the read
   */
  public void addRange(
      KeyReader reader, KeyRange range, RangeOptions options, Predicate<Bytes> counts) {
    if (range.isEmpty() || options.projection() == Projection.COUNT_ONLY) {
      return;
    }
    long at = options.read().atRevision().map(Revision::value).orElse(reader.revision());
    if (range.isSingle()) {
      IndexEntry entry = reader.entryAt(range.start(), at);
      if (entry != null
          && counts.test(range.start())
          && RangeReader.matches(entry, options.filter())) {
        add(range.start().length(), valueBytes(entry, options.projection()));
      }
      return;
    }
    // All releases must reject the same writes, and 0.8.0 sorts a past revision to reverse it.
    Sort sort = options.sort();
    boolean isOrdered =
        sort.target() == Sort.Target.KEY && (at == reader.revision() || !sort.descending());
    Direction direction = isOrdered ? Direction.of(sort) : Direction.ASCENDING;
    try (EntryCursor cursor = reader.cursorAt(range, at, direction)) {
      BestEntries best = isOrdered ? null : new BestEntries(reader, options, this);
      for (long left = options.limit(); left > 0 && cursor.isValid(); cursor.next()) {
        IndexEntry entry = cursor.entry();
        Bytes key = cursor.key();
        if (!counts.test(key) || !RangeReader.matches(entry, options.filter())) {
          continue;
        }
        if (best != null) {
          best.offer(key, entry);
        } else {
          add(key.length(), valueBytes(entry, options.projection()));
          left--;
        }
      }
    }
  }

  static int valueBytes(IndexEntry entry, Projection held) {
    return held == Projection.FULL ? entry.valueLength() : 0;
  }
}
