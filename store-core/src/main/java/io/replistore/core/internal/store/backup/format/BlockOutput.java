package io.replistore.core.internal.store.backup.format;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.zip.CRC32C;

/** Writes the blocks of a backup and computes its digest. */
final class BlockOutput implements AutoCloseable {
  private final OutputStream out;
  private final MessageDigest digest = Digests.sha256();
  private final BlockCompressor compressor = new BlockCompressor();
  private final boolean compresses;
  private long position;

  BlockOutput(OutputStream out, boolean compresses) {
    this.out = out;
    this.compresses = compresses;
  }

  long position() {
    return position;
  }

  /** Writes bytes that are not part of a block. */
  void write(byte[] bytes, int length) throws IOException {
    digest.update(bytes, 0, length);
    out.write(bytes, 0, length);
    position += length;
  }

  void writeBlock(Block block) throws IOException {
    if (compresses) {
      block.pack(compressor);
    }
    ByteBuffer head = ByteBuffer.allocate(BackupFormat.HEAD_BYTES);
    head.put(block.kind()).put(block.encoding());
    head.putInt(block.length()).putInt(block.storedLength());
    head.putInt(checksum(block.stored(), block.storedLength()));
    head.putInt(checksum(head.array(), head.position()));
    write(head.array(), BackupFormat.HEAD_BYTES);
    write(block.stored(), block.storedLength());
  }

  static int checksum(byte[] bytes, int length) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, 0, length);
    return (int) sum.getValue();
  }

  /**
   * Writes the trailer, which records {@code marks} as the offset of the marks block.
   *
   * @return the digest
   */
  byte[] finish(long marks) throws IOException {
    write(ByteBuffer.allocate(8).putLong(marks).array(), 8);
    byte[] sum = digest.digest();
    out.write(sum);
    position += sum.length;
    out.flush();
    return sum;
  }

  /** Frees the compressor. The stream stays open. */
  @Override
  public void close() {
    compressor.close();
  }
}
