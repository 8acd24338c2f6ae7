package io.replistore.core.internal.store.storage;

/** An iterator over a key range of a table. Not thread-safe. */
public interface StorageIterator extends AutoCloseable {
  boolean isValid();

  /** Advances to the next entry. Requires {@link #isValid()}. */
  void next();

  /**
   * Moves, forward or backward, to the first entry at or above {@code key}. A key below the lower
   * bound is clamped to that bound; the iterator never leaves its bounds. A descending iterator
   * moves to the last entry at or below {@code key}.
   */
  void seek(byte[] key);

  /** The current key, possibly copied on each call. Requires {@link #isValid()}. */
  byte[] key();

  /** The current value, possibly copied on each call. Requires {@link #isValid()}. */
  byte[] value();

  /** Decodes the current key without an extra copy. Requires {@link #isValid()}. */
  <T> T readKey(Decoder<T> decoder);

  /** Decodes the current value without an extra copy. Requires {@link #isValid()}. */
  <T> T readValue(Decoder<T> decoder);

  /** Decodes a key or value from a buffer that is reused afterwards. Must not call the iterator. */
  @FunctionalInterface
  interface Decoder<T> {
    /** Decodes the first {@code length} bytes. Must not retain {@code bytes}. */
    T decode(byte[] bytes, int length);
  }

  @Override
  void close();
}
