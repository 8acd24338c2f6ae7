package io.replistore.core.internal.store.storage;

/**
 * A bulk load of entries into one table, in key order. No other entry of the table may lie between
 * the first and the last key.
 *
 * <p>Not thread-safe. Any thread may fill the run, but only the storage's committing thread may
 * call {@link #commit()}.
 */
public interface SortedRun extends AutoCloseable {
  /** Adds an entry. Its key must be greater than all previous keys. */
  void put(byte[] key, byte[] value);

  /**
   * Makes all entries visible. After a crash they may be present while earlier commits are lost, so
   * use this only on a storage that is discarded after a crash.
   */
  void commit();

  /** Releases all resources and discards uncommitted entries. */
  @Override
  void close();
}
