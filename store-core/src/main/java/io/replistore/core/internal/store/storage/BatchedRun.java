package io.replistore.core.internal.store.storage;

/** A run for storages that gain nothing from sorted input. */
final class BatchedRun implements SortedRun {
  private final OrderedStorage storage;
  private final Table table;
  private StorageBatch batch;

  BatchedRun(OrderedStorage storage, Table table) {
    this.storage = storage;
    this.table = table;
    this.batch = storage.newBatch();
  }

  @Override
  public void put(byte[] key, byte[] value) {
    batch.put(table, key, value);
  }

  @Override
  public void commit() {
    storage.commit(batch);
    batch.close();
    batch = storage.newBatch();
  }

  @Override
  public void close() {
    batch.close();
  }
}
