package io.replistore.core.storage.memory;

import io.replistore.core.storage.StorageIterator;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Iterates over a tree. Not thread-safe. */
final class InMemoryIterator implements StorageIterator {
  private final @Nullable MemoryEntry root;
  private final byte[] from;
  private final byte @Nullable [] to;

  /** A stack: the current node on top of the ancestors that are still to be visited. */
  private final MemoryEntry[] path;

  private int depth;
  private boolean closed;

  InMemoryIterator(@Nullable MemoryEntry root, byte[] from, byte @Nullable [] to) {
    this.root = root;
    this.from = from;
    this.to = to;
    this.path = new MemoryEntry[MemoryEntry.height(root)];
    seek(from);
  }

  @Override
  public boolean isValid() {
    checkOpen();
    return depth > 0;
  }

  @Override
  public void next() {
    MemoryEntry left = current();
    depth--;
    for (MemoryEntry node = left.right; node != null; node = node.left) {
      path[depth++] = node;
    }
    stopAtUpperBound();
  }

  @Override
  public void seek(byte[] key) {
    checkOpen();
    byte[] target = Arrays.compareUnsigned(key, from) < 0 ? from : key;
    depth = 0;
    MemoryEntry node = root;
    while (node != null) {
      if (Arrays.compareUnsigned(node.key, target) < 0) {
        node = node.right;
      } else {
        path[depth++] = node;
        node = node.left;
      }
    }
    stopAtUpperBound();
  }

  private void stopAtUpperBound() {
    if (to != null && depth > 0 && Arrays.compareUnsigned(path[depth - 1].key, to) >= 0) {
      depth = 0;
    }
  }

  @Override
  public byte[] key() {
    return current().key;
  }

  @Override
  public byte[] value() {
    return current().value;
  }

  @Override
  public <T> T readKey(Decoder<T> decoder) {
    return decoder.decode(key(), key().length);
  }

  @Override
  public <T> T readValue(Decoder<T> decoder) {
    return decoder.decode(value(), value().length);
  }

  private MemoryEntry current() {
    if (!isValid()) {
      throw new IllegalStateException("the iterator is not positioned on an entry");
    }
    return path[depth - 1];
  }

  private void checkOpen() {
    if (closed) {
      throw new IllegalStateException("the iterator is closed");
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
