package io.replistore.core.storage;

/** Changes that are applied atomically, in the order they were added. Not thread-safe. */
public interface StorageBatch extends AutoCloseable {
  /** Sets {@code key}. */
  void put(Table table, byte[] key, byte[] value);

  /** Removes {@code key}, if it is there. */
  void delete(Table table, byte[] key);

  /** Whether nothing was added. */
  boolean isEmpty();

  @Override
  void close();
}
