package io.replistore.core.internal.store.mvcc;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A storage that fails at a chosen commit and at every later one. It is not closed with the store,
 * so that the next store finds what a crash would have left.
 */
public final class FailingStorage implements OrderedStorage {
  private final OrderedStorage storage;
  private volatile int commitsLeft = Integer.MAX_VALUE;
  private volatile int commits;
  private volatile @Nullable Error error;

  /** Wraps {@code storage}, initially without failures. */
  public FailingStorage(OrderedStorage storage) {
    this.storage = storage;
  }

  /** Allows {@code count} more commits. */
  public void failAfter(int count) {
    commitsLeft = count;
  }

  /** Makes every commit fail with {@code thrown}; null resets this. */
  public void failWith(@Nullable Error thrown) {
    error = thrown;
  }

  /** The number of successful commits. */
  public int commits() {
    return commits;
  }

  @Override
  public void commit(StorageBatch batch) {
    if (error != null) {
      throw error;
    }
    if (commitsLeft == 0) {
      throw new CorruptionException("failed on purpose");
    }
    commitsLeft--;
    commits++;
    storage.commit(batch);
  }

  @Override
  public byte @Nullable [] get(Table table, byte[] key) {
    return storage.get(table, key);
  }

  @Override
  public StorageSnapshot snapshot() {
    return storage.snapshot();
  }

  @Override
  public StorageBatch newBatch() {
    return storage.newBatch();
  }

  @Override
  public void flush() {
    storage.flush();
  }

  @Override
  public void checkpoint(Path directory) {
    storage.checkpoint(directory);
  }

  @Override
  public void restore(Path checkpoint) {
    storage.restore(checkpoint);
  }

  @Override
  public long sizeBytes() {
    return storage.sizeBytes();
  }

  @Override
  public void close() {}
}
