package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.util.Arrays;

/** Encodes the content of a block. */
final class ByteWriter {
  private byte[] bytes;
  private int length;

  ByteWriter(int capacity) {
    bytes = new byte[capacity];
  }

  /** The backing array, which may be longer than {@link #length}. */
  byte[] array() {
    return bytes;
  }

  int length() {
    return length;
  }

  void putByte(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
  }

  void putLong(long value) {
    reserve(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[length++] = (byte) (value >>> shift);
    }
  }

  /** Writes a varint: groups of 7 bits, lowest first. */
  void putNumber(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
  }

  /** Writes {@code value} without its first {@code from} bytes, prefixed by the length. */
  void putBytes(Bytes value, int from) {
    int count = value.length() - from;
    putNumber(count);
    reserve(count);
    System.arraycopy(UnsafeBytes.array(value), from, bytes, length, count);
    length += count;
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, more), bytes.length * 3 / 2));
    }
  }
}
