package io.replistore.core.internal.store.storage.rocksdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.rocksdb.WriteBatch;

/**
 * A write batch built on the heap in RocksDB's own serialized form. Such a batch needs one native
 * call in total instead of one per entry; a native call costs more than writing a small entry to
 * memory. Not thread-safe.
 *
 * <pre>
 * batch:  sequence(8), which RocksDB sets, count(4, little-endian), entries
 * put:    05 family keyLength key valueLength value
 * delete: 04 family keyLength key
 * </pre>
 *
 * <p>Families and lengths are varints: groups of 7 bits, lowest first, with the high bit set if
 * another byte follows. RocksDB's write-ahead log uses the same form, so all versions accept the
 * batch.
 */
final class SerializedBatch {
  /** Larger batches are built in native memory. */
  private static final int BYTES_MAX = 256 << 10;

  private static final int BYTES_INITIAL = 4 << 10;
  private static final int COUNT_OFFSET = 8;
  private static final int HEADER_BYTES = 12;
  private static final byte DELETE = 4;
  private static final byte PUT = 5;

  /** The maximum overhead of an entry beyond its key and value. */
  private static final int ENTRY_OVERHEAD_MAX = 1 + 3 * 5;

  private byte[] bytes = new byte[BYTES_INITIAL];
  private int length = HEADER_BYTES;
  private int count;

  void clear() {
    length = HEADER_BYTES;
    count = 0;
  }

  boolean isEmpty() {
    return count == 0;
  }

  /** Whether an entry with {@code entryBytes} of key and value still fits. */
  boolean hasSpaceFor(int entryBytes) {
    return entryBytes <= BYTES_MAX - ENTRY_OVERHEAD_MAX - length;
  }

  void put(int family, byte[] key, byte[] value) {
    begin(PUT, family, key.length + value.length);
    append(key);
    append(value);
  }

  void delete(int family, byte[] key) {
    begin(DELETE, family, key.length);
    append(key);
  }

  private void begin(byte kind, int family, int entryBytes) {
    int needed = length + ENTRY_OVERHEAD_MAX + entryBytes;
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
    }
    bytes[length++] = kind;
    appendNumber(family);
    count++;
  }

  private void append(byte[] part) {
    appendNumber(part.length);
    System.arraycopy(part, 0, bytes, length, part.length);
    length += part.length;
  }

  private void appendNumber(int number) {
    int rest = number;
    for (; rest > 0x7f; rest >>>= 7) {
      bytes[length++] = (byte) (rest | 0x80);
    }
    bytes[length++] = (byte) rest;
  }

  /** The same batch in native memory. The caller closes the result. */
  WriteBatch toWriteBatch() {
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(COUNT_OFFSET, count);
    return new WriteBatch(Arrays.copyOf(bytes, length));
  }
}
