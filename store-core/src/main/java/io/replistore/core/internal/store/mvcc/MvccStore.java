package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.cache.ReadCache;
import io.replistore.core.internal.store.mvcc.cache.WriteCache;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A multi-version key-value store on top of an ordered storage.
 *
 * <p>One thread changes the store, through {@link #newWriter()}. Any number of threads read the
 * store, each in the state that was the newest when its read began. Readers and the writer do not
 * wait for each other, and neither waits while old versions are removed.
 */
public final class MvccStore implements AutoCloseable {
  private static final byte[] META_KEY = StoreMeta.key();
  static final byte[] AGES_KEY = "ages".getBytes(StandardCharsets.UTF_8);

  /** Without a range cache, every lock would step over the tombstones of its past holders. */
  private static final long RANGE_CACHE_BYTES_MIN = 1 << 20;

  /** Replaced under the commit lock, while there is no reader. */
  private volatile OrderedStorage storage;

  private final CommitListener listener;
  private final ReadCache readCache;

  /** Confined to the apply thread. */
  private final WriteCache writeCache;

  private final ChangeCounts counts = new ChangeCounts();
  private final long partBytesMax;

  /** Held by the apply thread or the compactor while writing to the storage. */
  private final ReentrantLock commitLock = new ReentrantLock();

  private final PublishedView published;

  /**
   * Opens the store on {@code storage}, and takes over closing the storage.
   *
   * @param cacheBytesMax the heap size of the single-key read cache; the range cache has the same
   *     size, but at least 1 MiB, and the write cache half that size
   */
  public MvccStore(OrderedStorage storage, CommitListener listener, long cacheBytesMax) {
    this(
        storage,
        listener,
        cacheBytesMax,
        Math.max(cacheBytesMax, RANGE_CACHE_BYTES_MIN),
        WriterBatch.PART_BYTES_MAX);
  }

  /**
   * For tests: writes large batches in parts of {@code partBytesMax}, and has no minimum cache
   * size.
   */
  public MvccStore(
      OrderedStorage storage, CommitListener listener, long cacheBytesMax, long partBytesMax) {
    this(storage, listener, cacheBytesMax, cacheBytesMax, partBytesMax);
  }

  private MvccStore(
      OrderedStorage storage,
      CommitListener listener,
      long cacheBytesMax,
      long rangeBytesMax,
      long partBytesMax) {
    this.partBytesMax = partBytesMax;
    this.storage = storage;
    this.listener = listener;
    this.readCache = new ReadCache(cacheBytesMax);
    this.writeCache = new WriteCache(cacheBytesMax / 2);
    PartialBatchRollback.undo(storage, PublishedView.storedMeta(storage).revision());
    this.published = new PublishedView(this::storage, rangeBytesMax);
  }

  /** The metadata of the newest published state. */
  public StoreMeta meta() {
    return published.meta();
  }

  public ChangeCounts counts() {
    return counts;
  }

  /** The newest published revision. */
  public long revision() {
    return meta().revision();
  }

  /**
   * The newest published state. The caller must close the view promptly, because a view pins the
   * disk space of removed versions. A thread that holds a view must not acquire a second view: a
   * store that is closing or installing a snapshot waits for the first view and blocks new readers
   * meanwhile.
   *
   * @throws StoreClosedException if the store is closed
   */
  public ReadView read() {
    return published.acquire();
  }

  /**
   * Applies {@code reader} to the newest published state, and reports storage failures to the
   * listener.
   *
   * @throws StoreClosedException if the store is closed
   * @throws CorruptionException if the data is corrupt
   * @throws StorageException if the data cannot be read
   */
  public <T> T read(Function<ReadView, T> reader) {
    try (ReadView current = read()) {
      return reader.apply(current);
    } catch (RuntimeException e) {
      onFailure(e);
      throw e;
    }
  }

  /**
   * The newest published state, for a long-running full scan.
   *
   * @throws StoreClosedException if the store is closed
   */
  public StateCopy copy() {
    commitLock.lock();
    try {
      return published.copy();
    } finally {
      commitLock.unlock();
    }
  }

  /**
   * Reports {@code cause} to the listener if the exception means that the storage is no longer
   * reliable.
   */
  public void onFailure(RuntimeException cause) {
    boolean isOfStorage = cause instanceof CorruptionException || cause instanceof StorageException;
    if (isOfStorage && !(cause instanceof MemoryExhaustedException)) {
      listener.onFailure((StoreException) cause);
    }
  }

  /**
   * The newest version of {@code key} at the published {@code revision}, from the cache. Null only
   * means that the key is not cached; the key may exist.
   */
  public @Nullable KeyValue cached(Bytes key, long revision) {
    return readCache.get(key, revision);
  }

  /**
   * The newest version of {@code key} in {@code newest}, the last published view, possibly without
   * its value. Null if the key does not exist. Apply thread only.
   */
  @Nullable IndexEntry latest(Bytes key, ReadView newest) {
    KeyValue read = readCache.peek(key);
    if (read != null) {
      return IndexEntry.of(read);
    }
    Optional<IndexEntry> known = writeCache.get(key);
    if (known != null) {
      return known.orElse(null);
    }
    IndexEntry stored = newest.latest(key);
    if (stored == null) {
      writeCache.putAbsent(key, newest.revision());
    } else {
      writeCache.put(key, stored);
    }
    return stored;
  }

  /** Adds {@code entry}, the newest version of its key at {@code revision}, to the cache. */
  public void remember(KeyValue entry, long revision) {
    readCache.fill(entry, revision);
  }

  /**
   * Evicts {@code key} from the single-key caches because its deletion at {@code revision} is about
   * to be published. Until then, readers cannot cache the key again.
   */
  void forget(Bytes key, long revision) {
    readCache.remove(key, revision);
    writeCache.remove(key);
  }

  /** A writer for the next batch of changes. Apply thread only, one writer at a time. */
  public MvccWriter newWriter() {
    ReadView newest = read();
    try {
      return new MvccWriter(this, newest);
    } catch (RuntimeException | Error e) {
      newest.close();
      throw e;
    }
  }

  /**
   * A writer that starts with the state at {@code revision}, and whose changes are never committed.
   * The caller closes the writer.
   *
   * @throws io.replistore.api.error.CompactedException if that revision is compacted
   * @throws io.replistore.api.error.FutureRevisionException if that revision does not exist yet
   */
  public DryRun dryRun(long revision) {
    ReadView newest = read();
    try {
      newest.checkReadable(revision);
      return new DryRun(this, newest, revision);
    } catch (RuntimeException | Error e) {
      newest.close();
      throw e;
    }
  }

  CommitListener listener() {
    return listener;
  }

  OrderedStorage storage() {
    return storage;
  }

  /**
   * Commits {@code batch}, updates the cache, publishes the new state, and calls the listener. The
   * order matters: the cache must never be older than the published state, and the listener must
   * not be notified of a revision that cannot be read yet.
   */
  void commit(
      StorageBatch batch, StoreMeta changed, PendingChanges changes, CollectedEvents events) {
    commitLock.lock();
    try {
      StoreMeta meta = changed.withCompactedRevision(meta().compactedRevision());
      batch.put(Table.META, META_KEY, meta.encode());
      storage.commit(batch);
      changes.updateCaches(readCache, writeCache, published.ranges());
      published.publish(meta);
    } finally {
      commitLock.unlock();
    }
    if (changed.revision() > changes.baseRevision()) {
      events.publish(changed.revision());
    }
  }

  /** How many bytes of a batch are written at once. */
  long partBytesMax() {
    return partBytesMax;
  }

  /**
   * Called before the first part of the next commit is written. Until {@link #endParts}, only that
   * commit may publish a view, because any other view would expose the parts.
   */
  @SuppressWarnings("LockNotBeforeTry") // held until endParts
  void beginParts() {
    commitLock.lock();
  }

  /** Called after the commit of a batch that has written undo records. */
  void dropUndoRecords() {
    locked(() -> {
      PartialBatchRollback.settleLeases(storage, revision(), counts::onStep);
      published.publish(meta());
    });
  }

  /** Called once the parts are committed or abandoned. */
  void endParts() {
    commitLock.unlock();
  }

  /**
   * Commits a {@code batch} that removes old versions. Called by the compactor, not the apply
   * thread.
   */
  void commitCompaction(StorageBatch batch) {
    locked(() -> storage.commit(batch));
  }

  /**
   * Records that all versions that a compaction at {@code revision} made unreadable are removed.
   */
  void finishCompaction(long revision) {
    changeMeta(meta -> meta.withCompactedRevision(revision));
  }

  /** Completes the pending revision jump of a restored store. Apply thread only. */
  public void jumpTo(long revision) {
    changeMeta(meta -> meta.restoredAt(revision, StoreMeta.Jump.NONE));
    listener.onJump(revision);
  }

  private void changeMeta(UnaryOperator<StoreMeta> change) {
    locked(() -> {
      StoreMeta meta = change.apply(meta());
      putMeta(META_KEY, meta.encode());
      published.publish(meta);
    });
  }

  private void putMeta(byte[] key, byte[] value) {
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(Table.META, key, value);
      storage.commit(batch);
    }
  }

  private void locked(Runnable action) {
    commitLock.lock();
    try {
      action.run();
    } finally {
      commitLock.unlock();
    }
  }

  /**
   * Stores the ages of revisions beside the data. The ages are not part of the replicated state:
   * each member writes its own, and backups, hashes and older releases ignore them.
   */
  public void putRevisionAges(byte[] ages) {
    locked(() -> putMeta(AGES_KEY, ages));
  }

  /**
   * The approximate size of the storage in bytes, including removed data whose space was not
   * released yet.
   */
  public long storageBytes() {
    return storage.sizeBytes();
  }

  /** An upper bound on the compacted versions that the storage keeps for open copies. */
  public long pinnedBytes() {
    return published.pinnedBytes();
  }

  /** See {@link OrderedStorage#reclaim}. */
  public void reclaim(Table table) {
    storage.reclaim(table);
  }

  /** Makes all commits so far durable. Blocks until the flush has ended. */
  public void flush() {
    storage.flush();
  }

  /** Writes a complete, synced copy of the newest state into {@code directory}. */
  public void checkpoint(Path directory) {
    locked(() -> storage.checkpoint(directory));
  }

  /** Verifies the integrity of a copy written by {@link #checkpoint}. */
  public void verify(Path directory) {
    storage.verify(directory);
  }

  /**
   * Replaces the whole content by the copy in {@code directory}. Waits until readers of the old
   * state have finished. New readers wait for the new state.
   */
  public void restore(Path directory) {
    replaceContent(() -> storage.restore(directory));
    listener.onReset(revision());
  }

  /**
   * Closes the storage once its readers have finished, and takes over {@code next}. The revision
   * may go back, and the listener is not notified.
   */
  public void replaceStorage(OrderedStorage next) {
    replaceContent(() -> {
      OrderedStorage old = storage;
      storage = next;
      old.close();
    });
  }

  private void replaceContent(Runnable replacement) {
    Runnable withCaches =
        () -> {
          replacement.run();
          clearCaches();
        };
    locked(() -> published.replace(withCaches));
  }

  private void clearCaches() {
    long revision = PublishedView.storedMeta(storage).revision();
    readCache.clear(revision);
    writeCache.clear();
  }

  /** Waits until all readers have finished, and closes the storage. Closing twice does nothing. */
  @Override
  public void close() {
    published.close(); // Without the lock, which a writer may need to finish.
    locked(() -> storage.close());
  }
}
