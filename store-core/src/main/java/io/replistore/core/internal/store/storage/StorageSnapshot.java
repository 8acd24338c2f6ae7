package io.replistore.core.internal.store.storage;

import org.jspecify.annotations.Nullable;

/** An immutable state of the storage. Thread-safe. */
public interface StorageSnapshot extends AutoCloseable {
  /** The value under {@code key}, or null. */
  byte @Nullable [] get(Table table, byte[] key);

  /**
   * Iterates in ascending order from {@code from} (inclusive) to {@code to} (exclusive; null means
   * unbounded). The iterator starts on the first key. The caller confines the iterator to one
   * thread, and closes the iterator before the snapshot.
   */
  StorageIterator iterator(Table table, byte[] from, byte @Nullable [] to);

  /**
   * Like {@link #iterator}, for background work that passes over much data in key order. A scan
   * adds nothing to the storage's cache, so seeks in random order are slow.
   */
  default StorageIterator scan(Table table, byte[] from, byte @Nullable [] to) {
    return iterator(table, from, to);
  }

  /** Like {@link #iterator}, but in descending order, starting on the last key below {@code to}. */
  StorageIterator descendingIterator(Table table, byte[] from, byte[] to);

  @Override
  void close();
}
