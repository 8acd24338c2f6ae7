package io.replistore.core.internal.store.codec;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.error.CorruptionException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The part of the index that holds only the newest version of each live key, so reads at the
 * current revision never touch old versions.
 *
 * <pre>
 * key:   'L' key
 * value: version(1) inline(1) create(8) mod(8) sub(4) count(8) lease(8) valueLength(4) [value]
 * </pre>
 *
 * <p>Small values are stored inline, so a range read is a single scan. Large values are stored only
 * in the revision record.
 */
public final class LatestCodec {
  /** The longest value that is kept in the index entry as well. */
  public static final int INLINE_BYTES_MAX = 1024;

  private static final byte PART = 'L';
  private static final byte INLINE = 1;
  private static final byte ELSEWHERE = 0;
  private static final int HEADER = 2 + 8 + 8 + 4 + 8 + 8 + 4;

  private LatestCodec() {}

  public static byte[] key(Bytes key) {
    byte[] k = UnsafeBytes.array(key);
    byte[] encoded = new byte[1 + k.length];
    encoded[0] = PART;
    System.arraycopy(k, 0, encoded, 1, k.length);
    return encoded;
  }

  /** The upper bound of a scan that ends before {@code end}; null means unbounded. */
  public static byte[] end(@Nullable Bytes end) {
    return end == null ? new byte[] {PART + 1} : key(end);
  }

  /** Extracts the user key from the first {@code length} bytes of {@code encoded}. */
  public static Bytes decodeKey(byte[] encoded, int length) {
    Layout.checkPart(encoded, length, PART, 2, "an index key");
    return UnsafeBytes.wrap(Arrays.copyOfRange(encoded, 1, length));
  }

  /** Encodes an entry, with {@code value} inline if it is small. */
  public static byte[] encode(
      long create, long mod, int sub, long version, long lease, Bytes value) {
    boolean inline = isInline(value);
    byte[] v = UnsafeBytes.array(value);
    byte[] encoded = new byte[HEADER + (inline ? v.length : 0)];
    encoded[0] = Layout.VERSION;
    encoded[1] = inline ? INLINE : ELSEWHERE;
    BigEndian.putLong(encoded, 2, create);
    BigEndian.putLong(encoded, 10, mod);
    BigEndian.putInt(encoded, 18, sub);
    BigEndian.putLong(encoded, 22, version);
    BigEndian.putLong(encoded, 30, lease);
    BigEndian.putInt(encoded, 38, v.length);
    if (inline) {
      System.arraycopy(v, 0, encoded, HEADER, v.length);
    }
    return encoded;
  }

  /** Whether {@code value} is small enough to be stored inline. */
  public static boolean isInline(Bytes value) {
    return value.length() <= INLINE_BYTES_MAX;
  }

  /** The entry in the first {@code length} bytes of {@code encoded}. */
  public static IndexEntry decode(byte[] encoded, int length) {
    Layout.check(encoded, length, HEADER, "an index entry");
    Bytes value = inlineValue(encoded, length);
    return new IndexEntry(
        BigEndian.getLong(encoded, 2),
        BigEndian.getLong(encoded, 10),
        BigEndian.getInt(encoded, 18),
        BigEndian.getLong(encoded, 22),
        BigEndian.getLong(encoded, 30),
        BigEndian.getInt(encoded, 38),
        value);
  }

  private static @Nullable Bytes inlineValue(byte[] encoded, int length) {
    boolean inline = encoded[1] == INLINE;
    int valueLength = BigEndian.getInt(encoded, 38);
    if (valueLength < 0
        || (!inline && encoded[1] != ELSEWHERE)
        || length - HEADER != (inline ? valueLength : 0)) {
      throw new CorruptionException(
          "an index entry of "
              + length
              + " bytes has value length "
              + valueLength
              + " and inline flag "
              + encoded[1]);
    }
    return inline ? UnsafeBytes.wrap(Arrays.copyOfRange(encoded, HEADER, length)) : null;
  }
}
