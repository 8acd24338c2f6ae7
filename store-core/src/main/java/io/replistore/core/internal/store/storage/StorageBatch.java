package io.replistore.core.internal.store.storage;

/** Changes that are applied atomically, in the order they were added. Not thread-safe. */
public interface StorageBatch extends AutoCloseable {
  void put(Table table, byte[] key, byte[] value);

  void delete(Table table, byte[] key);

  boolean isEmpty();

  @Override
  void close();
}
