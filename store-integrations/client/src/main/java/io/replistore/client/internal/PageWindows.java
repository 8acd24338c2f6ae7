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
 * Reads the pages of a stream from narrow windows of its range. A server counts all keys of a
 * requested range, whatever the limit, so asking for the whole rest each time is quadratic.
 *
 * <p>Keys are treated as fractions. A crowded window gets an inner one that is at most half as
 * wide, and no wider than what the stream has covered, which skips a prefix common to all keys.
 */
final class PageWindows implements Function<KeyRange, RangePage> {
  /** Counting this many pages is cheaper than the requests for further windows. */
  private static final int PAGES_PER_WINDOW = 16;

  private final Function<KeyRange, RangePage> server;
  private final int keyBytesMax;

  /** The exclusive ends of the nested windows, innermost first. */
  private final Deque<Bytes> ends = new ArrayDeque<>();

  private @Nullable Bytes firstKey;

  PageWindows(Function<KeyRange, RangePage> server, int keyBytesMax) {
    this.server = server;
    this.keyBytesMax = keyBytesMax;
  }

  @Override
  public RangePage apply(KeyRange rest) {
    Bytes start = withinLimit(rest.start());
    while (start != null && rest.contains(start)) {
      while (!ends.isEmpty() && ends.getFirst().compareTo(start) <= 0) {
        ends.pop();
      }
      Bytes end = ends.isEmpty() ? rest.endExclusive() : ends.getFirst();
      RangePage page =
          server.apply(end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end));
      List<KeyValue> entries = page.keyValues();
      if (!entries.isEmpty()) {
        boolean more = page.more() || !ends.isEmpty();
        if (!page.more()) {
          ends.poll();
        } else if (page.count() > (long) PAGES_PER_WINDOW * entries.size()) {
          narrow(entries, end);
        }
        return new RangePage(entries, more, page.count());
      }
      start = end;
    }
    return new RangePage(List.of(), false, 0);
  }

  /**
   * The successor of a key of the maximum length is too long for a request. If a server with a
   * higher limit has keys that extend it, the request must fail instead of skipping them.
   */
  private @Nullable Bytes withinLimit(Bytes start) {
    if (start.length() != keyBytesMax + 1) {
      return start;
    }
    KeyRange extensions = KeyRange.prefix(start.slice(0, keyBytesMax));
    return server.apply(extensions).count() > 1 ? start : extensions.endExclusive();
  }

  private void narrow(List<KeyValue> page, @Nullable Bytes end) {
    if (firstKey == null) {
      firstKey = page.getFirst().key();
    }
    Bytes lastKey = page.getLast().key();
    int length = lastKey.length();
    BigInteger last = number(lastKey, length);
    BigInteger limit =
        end == null ? BigInteger.ONE.shiftLeft(Byte.SIZE * length) : number(end, length);
    BigInteger width =
        limit.subtract(last).shiftRight(1).min(last.subtract(number(firstKey, length)));
    if (width.signum() > 0) {
      // The extra bit preserves leading zeros.
      ends.push(
          Bytes.of(last.add(width).setBit(Byte.SIZE * length).toByteArray()).slice(1, length + 1));
    }
  }

  private static BigInteger number(Bytes key, int length) {
    return new BigInteger(1, Arrays.copyOf(key.toByteArray(), length));
  }
}
