package io.replistore.core.internal.store.codec;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.error.CorruptionException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The part of the index that holds every version of each key, the newest first, so that the version
 * at a revision is one seek.
 *
 * <pre>
 * key:   'H' escaped(key) 00 01 ~mod(8)
 * value: version(1) kind(1) sub(4) create(8) count(8) lease(8) valueLength(4)
 * </pre>
 *
 * <p>In {@code escaped(key)} each byte 00 is written as 00 ff. The terminator 00 01 sorts below
 * every continuation, so the versions of one key lie together and the keys keep their order:
 *
 * <pre>
 * "a" at 7, "a" at 3, "a\0" at 5, "ab" at 4
 * </pre>
 */
public final class HistoryCodec {
  private static final byte PART = 'H';
  private static final byte PUT = 'P';
  private static final byte TOMBSTONE = 'D';
  private static final byte ESCAPED_ZERO = (byte) 0xff;
  private static final byte TERMINATOR = 1;
  private static final int SUFFIX = 2 + 8;
  private static final int LENGTH = 2 + 4 + 8 + 8 + 8 + 4;

  private HistoryCodec() {}

  /** The key of the version that {@code key} got at revision {@code mod}. */
  public static byte[] key(Bytes key, long mod) {
    byte[] encoded = escaped(key, SUFFIX);
    encoded[encoded.length - 9] = TERMINATOR;
    BigEndian.putLong(encoded, encoded.length - 8, ~mod);
    return encoded;
  }

  /** A key below all history entries. */
  public static byte[] lowest() {
    return new byte[] {PART};
  }

  /** A key above all versions of {@code key} and below the versions of every higher key. */
  public static byte[] after(Bytes key) {
    byte[] encoded = escaped(key, 2);
    encoded[encoded.length - 1] = TERMINATOR + 1;
    return encoded;
  }

  /** The lower bound of a scan that starts at {@code start}. */
  public static byte[] start(Bytes start) {
    return escaped(start, 0);
  }

  /** The upper bound of a scan that ends before {@code end}; null means unbounded. */
  public static byte[] end(@Nullable Bytes end) {
    return end == null ? new byte[] {PART + 1} : escaped(end, 0);
  }

  public static Bytes decodeKey(byte[] encoded) {
    checkKey(encoded);
    int end = encoded.length - SUFFIX;
    byte[] key = new byte[end - 1];
    int length = 0;
    for (int i = 1; i < end; i++) {
      key[length++] = encoded[i];
      if (encoded[i] == 0 && encoded[++i] != ESCAPED_ZERO) {
        throw new CorruptionException("a history key has a bad escape at byte " + i);
      }
    }
    return UnsafeBytes.wrap(length == key.length ? key : Arrays.copyOf(key, length));
  }

  public static long mod(byte[] encoded) {
    checkKey(encoded);
    return ~BigEndian.getLong(encoded, encoded.length - 8);
  }

  private static void checkKey(byte[] encoded) {
    Layout.checkPart(encoded, PART, 1 + 1 + SUFFIX, "a history key");
    int terminator = encoded.length - SUFFIX;
    if (encoded[terminator] != 0 || encoded[terminator + 1] != TERMINATOR) {
      throw new CorruptionException("a history key has no terminator");
    }
  }

  /** Whether {@code encoded} and {@code other} are versions of the same key. */
  public static boolean isSameKey(byte[] encoded, byte[] other) {
    return encoded.length == other.length
        && Arrays.equals(encoded, 0, encoded.length - 8, other, 0, other.length - 8);
  }

  public static byte[] encodePut(int sub, long create, long version, long lease, int valueLength) {
    byte[] value = new byte[LENGTH];
    value[0] = Layout.VERSION;
    value[1] = PUT;
    BigEndian.putInt(value, 2, sub);
    BigEndian.putLong(value, 6, create);
    BigEndian.putLong(value, 14, version);
    BigEndian.putLong(value, 22, lease);
    BigEndian.putInt(value, 30, valueLength);
    return value;
  }

  /** Encodes a tombstone, which ends a generation of the key. */
  public static byte[] encodeTombstone(int sub) {
    byte[] value = encodePut(sub, 0, 0, 0, 0);
    value[1] = TOMBSTONE;
    return value;
  }

  public static boolean isTombstone(byte[] value) {
    Layout.checkExact(value, LENGTH, "a history entry");
    if (value[1] != TOMBSTONE && value[1] != PUT) {
      throw new CorruptionException("a history entry has the unknown kind " + value[1]);
    }
    return value[1] == TOMBSTONE;
  }

  /** Decodes {@code value}; {@code mod} is the revision from its key. */
  public static IndexEntry decode(byte[] value, long mod) {
    Layout.checkExact(value, LENGTH, "a history entry");
    int valueLength = BigEndian.getInt(value, 30);
    if (valueLength < 0) {
      throw new CorruptionException("a history entry has a value of " + valueLength + " bytes");
    }
    return new IndexEntry(
        BigEndian.getLong(value, 6),
        mod,
        BigEndian.getInt(value, 2),
        BigEndian.getLong(value, 14),
        BigEndian.getLong(value, 22),
        valueLength,
        null);
  }

  /** The prefix byte and the escaped key, followed by {@code extra} spare bytes. */
  private static byte[] escaped(Bytes key, int extra) {
    byte[] k = UnsafeBytes.array(key);
    byte[] encoded = new byte[1 + k.length + zeros(k) + extra];
    encoded[0] = PART;
    int at = 1;
    for (byte b : k) {
      encoded[at++] = b;
      if (b == 0) {
        encoded[at++] = ESCAPED_ZERO;
      }
    }
    return encoded;
  }

  private static int zeros(byte[] key) {
    int count = 0;
    for (byte b : key) {
      if (b == 0) {
        count++;
      }
    }
    return count;
  }
}
