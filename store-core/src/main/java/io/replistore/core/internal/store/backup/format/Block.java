package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import org.jspecify.annotations.Nullable;

/** A block to be written. The first thread that has time compresses it. Not thread-safe. */
final class Block {
  private final byte kind;
  private final @Nullable Bytes firstKey;
  private final int length;
  private byte[] stored;
  private int storedLength;
  private byte encoding = BackupFormat.PLAIN;
  private boolean isPacked;

  /**
   * Takes ownership of the bytes in {@code content}.
   *
   * @param kind the kind of entries
   * @param firstKey the first key, if the block holds versions
   */
  Block(byte kind, @Nullable Bytes firstKey, ByteWriter content) {
    this.kind = kind;
    this.firstKey = firstKey;
    this.length = content.length();
    this.stored = content.array();
    this.storedLength = length;
  }

  byte kind() {
    return kind;
  }

  @Nullable Bytes firstKey() {
    return firstKey;
  }

  /** The uncompressed length. */
  int length() {
    return length;
  }

  /** Compresses the block if worthwhile. Later calls do nothing. */
  void pack(BlockCompressor compressor) {
    if (isPacked) {
      return;
    }
    isPacked = true;
    byte[] compressed = compressor.compress(stored, length);
    if (compressed != null) {
      stored = compressed;
      storedLength = compressed.length;
      encoding = BackupFormat.DEFLATED;
    }
  }

  /** The stored bytes; the array may be longer than {@link #storedLength}. */
  byte[] stored() {
    return stored;
  }

  int storedLength() {
    return storedLength;
  }

  byte encoding() {
    return encoding;
  }
}
