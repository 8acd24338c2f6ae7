package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.util.Arrays;

/**
 * Decodes the content of a block; see {@link ByteWriter}. Reading past the end throws {@link
 * IndexOutOfBoundsException}.
 */
final class ByteReader {
  static final ByteReader EMPTY = new ByteReader(new byte[0]);

  private final byte[] bytes;
  private int at;

  ByteReader(byte[] bytes) {
    this.bytes = bytes;
  }

  boolean hasMore() {
    return at < bytes.length;
  }

  byte getByte() {
    return bytes[at++];
  }

  long getLong() {
    long value = 0;
    for (int i = 0; i < 8; i++) {
      value = value << 8 | (bytes[at++] & 0xff);
    }
    return value;
  }

  long getNumber() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      byte group = bytes[at++];
      value |= (group & 0x7fL) << shift;
      if (group >= 0) {
        return value;
      }
    }
    throw new IndexOutOfBoundsException("unterminated varint");
  }

  /** Reads a byte string that shares its first {@code shared} bytes with {@code previous}. */
  Bytes getBytes(Bytes previous, int shared) {
    int count = Math.toIntExact(getNumber());
    if (count < 0 || count > bytes.length - at || shared > previous.length()) {
      throw new IndexOutOfBoundsException("cannot read " + count + " bytes");
    }
    byte[] read;
    if (shared == 0) {
      read = Arrays.copyOfRange(bytes, at, at + count);
    } else {
      read = Arrays.copyOf(UnsafeBytes.array(previous), shared + count);
      System.arraycopy(bytes, at, read, shared, count);
    }
    at += count;
    return UnsafeBytes.wrap(read);
  }
}
