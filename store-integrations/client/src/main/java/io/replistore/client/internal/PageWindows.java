package io.replistore.client.internal;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.core.internal.common.value.RangePage;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pages of a stream from narrow windows of its range. etcd counts all keys of a requested
 * range, whatever the limit, so asking for the whole rest each time is quadratic. A gateway that
 * omits this count reports no crowded window, and so gets none.
 *
 * <p>Keys are treated as fractions. A crowded window gets an inner one that is at most half as
 * wide, and no wider than what the stream has covered, which skips a prefix common to all keys.
 */
final class PageWindows implements Function<KeyRange, RangePage> {
  /** Counting this many pages is cheaper than the requests for further windows. */
  private static final int PAGES_PER_WINDOW = 16;

  private final Function<KeyRange, RangePage> server;
  private final int keyBytesMax;
  private final boolean descending;

  /** The far edges of the nested windows, innermost first. An edge belongs to the keys above it. */
  private final Deque<Bytes> edges = new ArrayDeque<>();

  private @Nullable Bytes firstKey;

  PageWindows(Function<KeyRange, RangePage> server, int keyBytesMax, boolean descending) {
    this.server = server;
    this.keyBytesMax = keyBytesMax;
    this.descending = descending;
  }

  @Override
  public RangePage apply(KeyRange unread) {
    KeyRange rest = withinLimit(unread);
    while (!rest.isEmpty()) {
      while (!edges.isEmpty() && upTo(edges.getFirst(), rest).isEmpty()) {
        edges.pop();
      }
      KeyRange window = edges.isEmpty() ? rest : upTo(edges.getFirst(), rest);
      RangePage page = server.apply(window);
      List<KeyValue> entries = page.keyValues();
      if (!entries.isEmpty()) {
        boolean more = page.more() || !edges.isEmpty();
        if (!page.more()) {
          edges.poll();
        } else if (page.count() > (long) PAGES_PER_WINDOW * entries.size()) {
          narrow(entries, descending ? window.start() : window.endExclusive());
        }
        return new RangePage(entries, more, page.count());
      }
      rest = edges.isEmpty() ? KeyRange.none() : beyond(edges.getFirst(), rest);
    }
    return new RangePage(List.of(), false, 0);
  }

  /** The part of {@code range} that the stream reads before it reaches {@code edge}. */
  private KeyRange upTo(Bytes edge, KeyRange range) {
    return descending ? from(edge, range) : range.before(edge);
  }

  private KeyRange beyond(Bytes edge, KeyRange range) {
    return descending ? range.before(edge) : from(edge, range);
  }

  /** The part of {@code range} at and above {@code key}, which is not below its start. */
  private static KeyRange from(Bytes key, KeyRange range) {
    Bytes end = range.endExclusive();
    return end == null ? KeyRange.atLeast(key) : KeyRange.atLeast(key).before(end);
  }

  /**
   * The successor of a key of the maximum length is too long for a request. If a server with a
   * higher limit has keys that extend it, the request must fail instead of skipping them.
   */
  private KeyRange withinLimit(KeyRange range) {
    if (range.start().length() != keyBytesMax + 1) {
      return range;
    }
    KeyRange extensions = KeyRange.prefix(range.start().slice(0, keyBytesMax));
    if (server.apply(extensions).count() > 1) {
      return range;
    }
    Bytes next = extensions.endExclusive();
    return next == null ? KeyRange.none() : from(next, range);
  }

  private void narrow(List<KeyValue> page, @Nullable Bytes edge) {
    if (firstKey == null) {
      firstKey = page.getFirst().key();
    }
    Bytes lastKey = page.getLast().key();
    int length = lastKey.length();
    BigInteger last = number(lastKey, length);
    BigInteger limit =
        edge == null ? BigInteger.ONE.shiftLeft(Byte.SIZE * length) : number(edge, length);
    BigInteger covered = last.subtract(number(firstKey, length)).abs();
    BigInteger width = limit.subtract(last).abs().shiftRight(1).min(covered);
    if (width.signum() > 0) {
      BigInteger inner = descending ? last.subtract(width) : last.add(width);
      // The extra bit preserves leading zeros.
      edges.push(Bytes.of(inner.setBit(Byte.SIZE * length).toByteArray()).slice(1, length + 1));
    }
  }

  private static BigInteger number(Bytes key, int length) {
    return new BigInteger(1, Arrays.copyOf(key.toByteArray(), length));
  }
}
