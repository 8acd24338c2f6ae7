package io.replistore.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.error.InvalidArgumentException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/**
 * An immutable sequence of bytes, used for all keys and values.
 *
 * <p>The order is unsigned lexicographic, so a prefix sorts before any longer sequence that starts
 * with it; this is the order of keys in etcd and in the store. Thread-safe.
 *
 * <pre>{@code
 * Bytes key = Bytes.utf8("/config/rate");
 * String text = key.utf8();
 * }</pre>
 */
public final class Bytes implements Comparable<Bytes> {
  private static final Bytes EMPTY = new Bytes(new byte[0]);
  private static final int SHOWN_BYTES_MAX = 64;

  final byte[] array;
  private int hash;

  Bytes(byte[] array) {
    this.array = array;
  }

  /** Returns the sequence of length zero. */
  public static Bytes empty() {
    return EMPTY;
  }

  /** Returns a copy of {@code bytes}; later changes to the array are not seen. */
  public static Bytes of(byte... bytes) {
    return bytes.length == 0 ? EMPTY : new Bytes(bytes.clone());
  }

  /**
   * Returns the UTF-8 encoding of {@code text}.
   *
   * @throws InvalidArgumentException if {@code text} contains an unpaired surrogate, which has no
   *     encoding
   */
  public static Bytes utf8(String text) {
    checkPairs(text);
    return text.isEmpty() ? EMPTY : new Bytes(text.getBytes(UTF_8));
  }

  /** {@link String} would encode each unpaired surrogate as '?', so distinct keys would collide. */
  private static void checkPairs(String text) {
    for (int i = 0; i < text.length(); i++) {
      int point = text.codePointAt(i);
      if (Character.isSupplementaryCodePoint(point)) {
        i++;
      } else if (Character.isSurrogate((char) point)) {
        // The text may be a secret, so the message has only this one character.
        throw new InvalidArgumentException(
            "text",
            String.format("U+%04X at index %d", point, i),
            "must have no half of a surrogate pair");
      }
    }
  }

  /** Returns a copy of the remaining bytes of {@code buffer}; its position is not changed. */
  public static Bytes copyOf(ByteBuffer buffer) {
    byte[] copy = new byte[buffer.remaining()];
    buffer.duplicate().get(copy);
    return copy.length == 0 ? EMPTY : new Bytes(copy);
  }

  /** Returns the number of bytes. */
  public int length() {
    return array.length;
  }

  /** Returns whether the length is zero. */
  public boolean isEmpty() {
    return array.length == 0;
  }

  /**
   * Returns the byte at {@code index}, counted from zero.
   *
   * @throws IndexOutOfBoundsException if {@code index} is negative or not below {@link #length()}
   */
  public byte at(int index) {
    return array[index];
  }

  /** Returns a new array with the bytes; the caller owns it. */
  public byte[] toByteArray() {
    return array.clone();
  }

  /** Returns a read-only buffer over the bytes, positioned at zero. */
  public ByteBuffer asReadOnlyBuffer() {
    return ByteBuffer.wrap(array).asReadOnlyBuffer();
  }

  /** Returns the bytes decoded as UTF-8; malformed input becomes U+FFFD, as in {@link String}. */
  public String utf8() {
    return new String(array, UTF_8);
  }

  /** Returns whether this sequence starts with {@code prefix}; always true for the empty prefix. */
  public boolean startsWith(Bytes prefix) {
    int length = prefix.array.length;
    return array.length >= length && Arrays.equals(array, 0, length, prefix.array, 0, length);
  }

  /** Returns these bytes followed by those of {@code suffix}. */
  public Bytes concat(Bytes suffix) {
    byte[] joined = Arrays.copyOf(array, array.length + suffix.array.length);
    System.arraycopy(suffix.array, 0, joined, array.length, suffix.array.length);
    return new Bytes(joined);
  }

  /**
   * Returns the bytes from {@code from}, inclusive, to {@code to}, exclusive.
   *
   * @throws IndexOutOfBoundsException unless {@code 0 <= from <= to <= length()}
   */
  public Bytes slice(int from, int to) {
    Objects.checkFromToIndex(from, to, array.length);
    return from == to ? EMPTY : new Bytes(Arrays.copyOfRange(array, from, to));
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return this == other || (other instanceof Bytes that && Arrays.equals(array, that.array));
  }

  @Override
  public int hashCode() {
    // Racy single-check, as in String: every thread computes the same value.
    int h = hash;
    if (h == 0 && array.length > 0) {
      h = Arrays.hashCode(array);
      hash = h;
    }
    return h;
  }

  /**
   * Returns the text if every byte is printable ASCII, else hexadecimal; long sequences are
   * truncated.
   */
  @Override
  public String toString() {
    int shown = Math.min(array.length, SHOWN_BYTES_MAX);
    String text = isPrintable(shown) ? new String(array, 0, shown, UTF_8) : "0x" + hex(shown);
    return shown == array.length ? text : text + "...(" + array.length + " bytes)";
  }

  private boolean isPrintable(int count) {
    for (int i = 0; i < count; i++) {
      if (array[i] < 0x20 || array[i] == 0x7f) {
        return false;
      }
    }
    return true;
  }

  private String hex(int count) {
    return HexFormat.of().formatHex(array, 0, count);
  }
}
