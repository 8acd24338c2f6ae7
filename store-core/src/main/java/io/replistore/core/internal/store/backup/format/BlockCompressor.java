package io.replistore.core.internal.store.backup.format;

import java.util.Arrays;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses blocks when that is worth the CPU time. Data that is already compressed or encrypted
 * does not shrink and takes longest, so the start of a block is tried first.
 *
 * <p>The output depends only on the block, because the members that bootstrap a cluster compare the
 * digests of backups that each may have assembled independently.
 */
final class BlockCompressor implements AutoCloseable {
  /** Compression is used only if it shrinks a block to at most this fraction. */
  private static final double WORTHWHILE_SIZE = 0.75;

  private static final int BEGINNING_BYTES = 4 << 10;

  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
  private byte[] buffer = new byte[0];

  /** Compresses the first {@code length} bytes, or returns null if that is not worthwhile. */
  byte @Nullable [] compress(byte[] bytes, int length) {
    if (length < BEGINNING_BYTES || deflate(bytes, BEGINNING_BYTES) < 0) {
      return null;
    }
    int compressed = deflate(bytes, length);
    return compressed < 0 ? null : Arrays.copyOf(buffer, compressed);
  }

  /** Compresses into the buffer and returns the compressed length, or -1 if it is too large. */
  private int deflate(byte[] bytes, int length) {
    int worthwhile = (int) (length * WORTHWHILE_SIZE);
    // Do not retain the buffer of one large block for the rest of the backup.
    if (buffer.length < worthwhile || buffer.length > 2 * BackupFormat.BLOCK_BYTES) {
      buffer = new byte[Math.max(worthwhile, BackupFormat.BLOCK_BYTES)];
    }
    deflater.reset();
    deflater.setInput(bytes, 0, length);
    deflater.finish();
    int compressed = deflater.deflate(buffer, 0, worthwhile);
    return deflater.finished() ? compressed : -1;
  }

  @Override
  public void close() {
    deflater.end();
  }
}
