package io.replistore.cli;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.replistore.api.error.StorageException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A file with buffered random reads and buffered appends. Throws {@link StorageException}. */
final class RandomFile implements AutoCloseable {
  private static final int READ_BYTES = 4 << 10;
  private static final int CHUNK_BYTES = 64 << 10;

  private final Path path;
  private final FileChannel channel;
  private final ByteBuffer appended = ByteBuffer.allocate(CHUNK_BYTES);
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long windowAt;
  private long size;

  private RandomFile(Path path, OpenOption... options) {
    this.path = path;
    try {
      this.size = Files.size(path);
      this.channel = FileChannel.open(path, options);
    } catch (IOException e) {
      throw failure("open", e);
    }
  }

  static RandomFile open(Path path) {
    return new RandomFile(path, READ);
  }

  /** An empty file that is deleted when it is closed. */
  static RandomFile temporary() {
    return new RandomFile(temporaryPath(), READ, WRITE, DELETE_ON_CLOSE);
  }

  /** Creates an empty file that only its owner can read. */
  static Path temporaryPath() {
    try {
      return Files.createTempFile("replistore", ".tmp");
    } catch (IOException e) {
      throw new StorageException("cannot create a temporary file in java.io.tmpdir", e);
    }
  }

  long size() {
    return size;
  }

  /** The bytes at {@code offset}, little-endian. They remain valid after further calls. */
  ByteBuffer read(long offset, int length) {
    if (offset < windowAt || offset + length > windowAt + window.limit()) {
      window = readUnbuffered(offset, (int) Math.max(length, Math.min(READ_BYTES, size - offset)));
      windowAt = offset;
    }
    return window.slice((int) (offset - windowAt), length).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** A new buffer with exactly these bytes, for a read that no neighboring one follows. */
  ByteBuffer readUnbuffered(long offset, int length) {
    flush();
    ByteBuffer bytes = ByteBuffer.allocate(length);
    try {
      while (bytes.hasRemaining()) {
        if (channel.read(bytes, offset + bytes.position()) < 0) {
          throw new EOFException("it was truncated while it was read");
        }
      }
    } catch (IOException e) {
      throw failure("read", e);
    }
    return bytes.flip();
  }

  /** Passes the first {@code length} bytes to {@code action}. */
  void forEachChunk(long length, Consumer<ByteBuffer> action) {
    for (long at = 0; at < length; at += CHUNK_BYTES) {
      action.accept(read(at, (int) Math.min(CHUNK_BYTES, length - at)));
    }
  }

  /** Appends {@code bytes}, and returns their offset. */
  long append(ByteBuffer bytes) {
    long offset = size;
    size += bytes.remaining();
    while (bytes.hasRemaining()) {
      int part = Math.min(appended.remaining(), bytes.remaining());
      appended.put(bytes.slice(bytes.position(), part));
      bytes.position(bytes.position() + part);
      if (!appended.hasRemaining()) {
        flush();
      }
    }
    return offset;
  }

  private void flush() {
    try {
      for (appended.flip(); appended.hasRemaining(); ) {
        channel.write(appended);
      }
      appended.clear();
    } catch (IOException e) {
      throw failure("write", e);
    }
  }

  private StorageException failure(String action, IOException cause) {
    return new StorageException("cannot " + action + " " + path, cause);
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw failure("close", e);
    }
  }
}
