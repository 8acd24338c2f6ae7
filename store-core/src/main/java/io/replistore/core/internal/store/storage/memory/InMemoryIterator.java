package io.replistore.core.internal.store.storage.memory;

import io.replistore.core.internal.store.storage.StorageIterator;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Iterates over a tree. Not thread-safe. */
final class InMemoryIterator implements StorageIterator {
  private final @Nullable MemoryEntry root;
  private final byte[] from;
  private final byte @Nullable [] to;
  private final boolean descending;

  /** A stack: the current node on top of the ancestors that are still to be visited. */
  private final MemoryEntry[] path;

  private int depth;
  private boolean closed;

  InMemoryIterator(
      @Nullable MemoryEntry root, byte[] from, byte @Nullable [] to, boolean descending) {
    this.root = root;
    this.from = from;
    this.to = to;
    this.descending = descending;
    this.path = new MemoryEntry[MemoryEntry.height(root)];
    seek(descending ? Objects.requireNonNull(to) : from);
  }

  @Override
  public boolean isValid() {
    checkOpen();
    return depth > 0;
  }

  @Override
  public void next() {
    MemoryEntry visited = current();
    depth--;
    for (MemoryEntry node = later(visited); node != null; node = earlier(node)) {
      path[depth++] = node;
    }
    stopAtBound();
  }

  @Override
  public void seek(byte[] key) {
    checkOpen();
    depth = 0;
    MemoryEntry node = root;
    while (node != null) {
      int order = Arrays.compareUnsigned(node.key, key);
      if (descending ? order > 0 || isAboveRange(node) : order < 0 || isBelowRange(node)) {
        node = later(node);
      } else {
        path[depth++] = node;
        node = earlier(node);
      }
    }
    stopAtBound();
  }

  private @Nullable MemoryEntry earlier(MemoryEntry node) {
    return descending ? node.right : node.left;
  }

  private @Nullable MemoryEntry later(MemoryEntry node) {
    return descending ? node.left : node.right;
  }

  private boolean isBelowRange(MemoryEntry node) {
    return Arrays.compareUnsigned(node.key, from) < 0;
  }

  private boolean isAboveRange(MemoryEntry node) {
    return to != null && Arrays.compareUnsigned(node.key, to) >= 0;
  }

  private void stopAtBound() {
    if (depth > 0 && (descending ? isBelowRange(current()) : isAboveRange(current()))) {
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
