package io.replistore.core.internal.store.storage;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Tables of byte strings, each sorted by unsigned comparison of its keys.
 *
 * <p>One thread commits and restores; any number of threads may concurrently read, take snapshots,
 * flush and take checkpoints. Neither side may modify a byte array after it was passed in or
 * returned. I/O failures throw {@link StorageException} and corruption throws {@link
 * CorruptionException}; in both cases the batch was not applied, as far as this process can
 * determine. After {@link #close()}, all other methods throw {@link StoreClosedException}.
 */
public interface OrderedStorage extends AutoCloseable {
  /** The value under {@code key} in the newest committed state, or null. */
  byte @Nullable [] get(Table table, byte[] key);

  /** An immutable view of the newest committed state. The caller closes the snapshot. */
  StorageSnapshot snapshot();

  /** An empty batch. The caller closes the batch. */
  StorageBatch newBatch();

  /**
   * Applies {@code batch} atomically. The commit is guaranteed to survive a process crash only
   * after {@link #flush()}; what survives is always a prefix of the commits. The batch must come
   * from this storage and may be committed only once.
   */
  void commit(StorageBatch batch);

  /**
   * Creates an empty sorted run for {@code table}, the fastest way to bulk-load a storage. Other
   * writers may add to the table concurrently. The caller closes the run.
   */
  default SortedRun newRun(Table table) {
    return new BatchedRun(this, table);
  }

  /** Blocks until all commits so far are durable. A no-op for in-memory storage. */
  void flush();

  /**
   * Writes a complete, fsynced copy of the newest committed state to {@code directory}, which must
   * not exist but whose parent must. With concurrent commits, the copy is one of the states since
   * the call. If this throws, the content of {@code directory} is undefined.
   */
  void checkpoint(Path directory);

  /**
   * Verifies the integrity of {@code checkpoint} by reading all its files. The checkpoint was
   * written by {@link #checkpoint} and shares files with this storage. May be called from any
   * thread and does not block other operations.
   *
   * @throws CorruptionException if the checkpoint is corrupt
   */
  default void verify(Path checkpoint) {}

  /**
   * Replaces all content with the content of {@code checkpoint}, a directory written by {@link
   * #checkpoint}, possibly on another member. The directory is not modified and is not needed
   * afterwards. All snapshots, iterators and batches must be closed first, and no thread may read
   * until this returns. A crash during the restore leaves either the old or the new content.
   *
   * @throws CorruptionException if {@code checkpoint} is corrupt, in which case the old content is
   *     unchanged; or if the storage fails, in which case the storage is closed
   */
  void restore(Path checkpoint);

  /**
   * Rewrites the files of {@code table} without deleted and superseded data. Blocks, and needs
   * space for the new files.
   */
  default void reclaim(Table table) {}

  /** The approximate size in bytes, including superseded data that was not yet reclaimed. */
  long sizeBytes();

  /**
   * Releases all resources. All snapshots, iterators and batches must be closed first. Unflushed
   * commits may be lost. Idempotent.
   */
  @Override
  void close();
}
