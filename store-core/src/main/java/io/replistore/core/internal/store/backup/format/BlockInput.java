package io.replistore.core.internal.store.backup.format;

import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Reads the blocks of a backup one after another, and checks each of them. */
final class BlockInput implements RevisionFilter.Closing {
  private final BackupInput in;
  private final Inflater inflater = new Inflater(true);
  private byte kind;
  private ByteReader content = ByteReader.EMPTY;

  /** Starts with the block at the current position of {@code in}. */
  BlockInput(BackupInput in) {
    this.in = in;
  }

  byte kind() {
    return kind;
  }

  void next() {
    ByteBuffer head = ByteBuffer.wrap(in.readExactly(BackupFormat.HEAD_BYTES));
    int summed = BackupFormat.HEAD_BYTES - 4;
    if (BlockOutput.checksum(head.array(), summed) != head.getInt(summed)) {
      throw in.changed("a block header's checksum does not match");
    }
    kind = head.get();
    byte encoding = head.get();
    int length = head.getInt();
    byte[] stored = in.readExactly(head.getInt());
    if (BlockOutput.checksum(stored, stored.length) != head.getInt()) {
      throw in.changed("a block's checksum does not match");
    }
    content = new ByteReader(encoding == BackupFormat.PLAIN ? stored : inflate(stored, length));
  }

  private byte[] inflate(byte[] stored, int length) {
    byte[] inflated = new byte[length];
    try {
      inflater.reset();
      inflater.setInput(stored);
      if (inflater.inflate(inflated) != length) {
        throw in.changed("a block is shorter than its declared length");
      }
      return inflated;
    } catch (DataFormatException e) {
      throw new InvalidBackupException(
          in.backup(), Problem.CHANGED, "a block cannot be decompressed", e);
    }
  }

  /**
   * Whether another entry of kind {@code wanted} follows. If not, the reader is positioned on the
   * first block after those of that kind.
   */
  boolean hasMore(byte wanted) {
    while (kind == wanted && !content.hasMore()) {
      next();
    }
    return kind == wanted;
  }

  /** Applies {@code decoder} to the current block at the current position. */
  <T> T read(Function<ByteReader, T> decoder) {
    try {
      return decoder.apply(content);
    } catch (IndexOutOfBoundsException | ArithmeticException e) {
      throw new InvalidBackupException(
          in.backup(), Problem.CHANGED, "a block's content is malformed", e);
    }
  }

  @Override
  public void close() {
    inflater.end();
    in.close();
  }
}
