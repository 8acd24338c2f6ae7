package io.replistore.api;

import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidRangeException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A contiguous set of keys: one key, all keys with a prefix, an interval, all keys from a given one
 * upwards, or all keys. Immutable.
 *
 * <pre>{@code
 * store.kv().range(KeyRange.prefix("/config/"));
 * store.kv().delete(KeyRange.closedOpen("a", "c")); // "a" and "bz", not "c"
 * }</pre>
 */
public final class KeyRange {
  private static final Bytes LOWEST_KEY = new Bytes(new byte[] {0});
  private static final KeyRange ALL = new KeyRange(LOWEST_KEY, null);
  private static final KeyRange NONE = new KeyRange(LOWEST_KEY, LOWEST_KEY);

  private final Bytes start;
  private final @Nullable Bytes end;

  private KeyRange(Bytes start, @Nullable Bytes end) {
    this.start = start;
    this.end = end;
  }

  /**
   * Returns the range that contains only {@code key}.
   *
   * @throws EmptyKeyException if {@code key} is empty
   */
  public static KeyRange single(Bytes key) {
    requireKey(key);
    return new KeyRange(key, successor(key));
  }

  /** Works like {@link #single(Bytes)}, for the UTF-8 encoding of {@code key}. */
  public static KeyRange single(String key) {
    return single(Bytes.utf8(key));
  }

  /**
   * Returns the range of all keys that begin with {@code prefix}; the empty prefix gives {@link
   * #all()}.
   */
  public static KeyRange prefix(Bytes prefix) {
    return prefix.isEmpty() ? ALL : new KeyRange(prefix, successorOfPrefix(prefix));
  }

  /**
   * Returns the range of all keys that begin with the UTF-8 encoding of {@code prefix}; see {@link
   * #prefix(Bytes)}.
   */
  public static KeyRange prefix(String prefix) {
    return prefix(Bytes.utf8(prefix));
  }

  /**
   * Returns the range of all keys from {@code from}, inclusive, to {@code to}, exclusive.
   *
   * @throws EmptyKeyException if {@code from} is empty
   * @throws InvalidRangeException if {@code to} is not above {@code from}; for an empty range use
   *     {@link #none()}
   */
  public static KeyRange closedOpen(Bytes from, Bytes to) {
    requireKey(from);
    if (from.compareTo(to) >= 0) {
      throw new InvalidRangeException(from, to);
    }
    return new KeyRange(from, to);
  }

  /** Works like {@link #closedOpen(Bytes, Bytes)}, for the UTF-8 encodings of the bounds. */
  public static KeyRange closedOpen(String from, String to) {
    return closedOpen(Bytes.utf8(from), Bytes.utf8(to));
  }

  /**
   * Returns the range of {@code from} and every key above it.
   *
   * @throws EmptyKeyException if {@code from} is empty
   */
  public static KeyRange atLeast(Bytes from) {
    requireKey(from);
    return new KeyRange(from, null);
  }

  /** Works like {@link #atLeast(Bytes)}, for the UTF-8 encoding of {@code from}. */
  public static KeyRange atLeast(String from) {
    return atLeast(Bytes.utf8(from));
  }

  /** Returns the range of all keys. */
  public static KeyRange all() {
    return ALL;
  }

  /**
   * Returns the empty range: a read finds nothing, a delete removes nothing, and a watch is
   * rejected.
   */
  public static KeyRange none() {
    return NONE;
  }

  /** Returns the lowest key that can be in the range. */
  public Bytes start() {
    return start;
  }

  /** Returns the exclusive end of the range, or null if it has no upper bound. */
  public @Nullable Bytes endExclusive() {
    return end;
  }

  /** Returns whether the range can hold no key. */
  public boolean isEmpty() {
    return end != null && start.compareTo(end) >= 0;
  }

  /** Returns whether the range holds exactly one possible key, {@link #start()}. */
  public boolean isSingle() {
    return end != null
        && end.array.length == start.array.length + 1
        && end.array[start.array.length] == 0
        && end.startsWith(start);
  }

  /** Returns whether {@code key} lies in the range. */
  public boolean contains(Bytes key) {
    return key.compareTo(start) >= 0 && (end == null || key.compareTo(end) < 0);
  }

  /** Returns whether some key could lie in both ranges. */
  public boolean intersects(KeyRange other) {
    return !isEmpty()
        && !other.isEmpty()
        && (end == null || other.start.compareTo(end) < 0)
        && (other.end == null || start.compareTo(other.end) < 0);
  }

  /**
   * Returns the part of this range above {@code key}, or {@link #none()} if there is no such part.
   * For the last key of a page in ascending key order, that is the range of the next page.
   *
   * @param key the exclusive bound, which need not lie in this range
   */
  public KeyRange after(Bytes key) {
    return orNone(key.compareTo(start) < 0 ? start : successor(key), end);
  }

  /**
   * Returns the part of this range below {@code key}, or {@link #none()} if there is no such part.
   * For the last key of a page in descending key order, that is the range of the next page.
   *
   * @param key the exclusive bound, which need not lie in this range
   */
  public KeyRange before(Bytes key) {
    Objects.requireNonNull(key, "key");
    return orNone(start, end == null || key.compareTo(end) < 0 ? key : end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KeyRange that
        && start.equals(that.start)
        && Objects.equals(end, that.end);
  }

  @Override
  public int hashCode() {
    return 31 * start.hashCode() + (end == null ? 0 : end.hashCode());
  }

  @Override
  public String toString() {
    if (isSingle()) {
      return "[" + start + "]";
    }
    return "[" + start + ", " + (end == null ? "..." : end) + ")";
  }

  private static void requireKey(Bytes key) {
    if (key.isEmpty()) {
      throw new EmptyKeyException();
    }
  }

  private static KeyRange orNone(Bytes start, @Nullable Bytes end) {
    KeyRange range = new KeyRange(start, end);
    return range.isEmpty() ? NONE : range;
  }

  /** Returns the lowest key above {@code key}. */
  private static Bytes successor(Bytes key) {
    return new Bytes(Arrays.copyOf(key.array, key.array.length + 1));
  }

  /**
   * Returns the lowest key above all keys with the prefix, or null if the prefix is 0xff
   * throughout.
   */
  private static @Nullable Bytes successorOfPrefix(Bytes prefix) {
    for (int i = prefix.array.length - 1; i >= 0; i--) {
      if (prefix.array[i] != (byte) 0xff) {
        byte[] successor = Arrays.copyOf(prefix.array, i + 1);
        successor[i]++;
        return new Bytes(successor);
      }
    }
    return null;
  }
}
