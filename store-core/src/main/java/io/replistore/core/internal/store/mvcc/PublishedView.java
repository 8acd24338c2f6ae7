package io.replistore.core.internal.store.mvcc;

import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.cache.RangeCache;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The newest state visible to readers. Each view is released once a newer view exists and its last
 * reader has finished. While the content of the storage is being replaced there is no view, and
 * readers wait for the next view.
 *
 * <p>Any number of threads may read. All other operations except {@link #close} require the commit
 * lock of {@link MvccStore}.
 */
final class PublishedView {
  private final Supplier<OrderedStorage> storage;
  private final long cacheBytesMax;

  /** Held while the content is being replaced. New readers wait on this lock. */
  private final ReentrantLock replaceLock = new ReentrantLock();

  /** Signals readers of a {@link StateCopy} that the current content is about to go away. */
  private volatile AtomicBoolean recalled = new AtomicBoolean();

  private final Map<Object, StoreMeta> openCopies = new ConcurrentHashMap<>();

  private volatile ReadView view;
  private volatile boolean closed;

  /**
   * Publishes the content of {@code storage}, with a range cache of {@code cacheBytesMax} and an
   * eighth as much for the searches of watchers.
   */
  PublishedView(Supplier<OrderedStorage> storage, long cacheBytesMax) {
    this.storage = storage;
    this.cacheBytesMax = cacheBytesMax;
    this.view = newest();
  }

  /** A view with new caches, which readers of earlier content cannot fill. */
  private ReadView newest() {
    StoreMeta meta = storedMeta(storage.get());
    RangeCache ranges = new RangeCache(cacheBytesMax, meta.revision());
    PausedSearches searches = new PausedSearches(cacheBytesMax / 8);
    return new ReadView(meta, storage.get().snapshot(), new RangeCounts(), ranges, searches);
  }

  /** The metadata that {@code storage} holds. */
  static StoreMeta storedMeta(OrderedStorage storage) {
    byte[] stored = storage.get(Table.META, StoreMeta.key());
    return stored == null ? StoreMeta.EMPTY : StoreMeta.decode(stored);
  }

  StoreMeta meta() {
    return view.meta();
  }

  RangeCache ranges() {
    return view.ranges();
  }

  /**
   * The view, which the caller has to close soon.
   *
   * @throws StoreClosedException after {@link #close()}
   */
  ReadView acquire() {
    while (true) {
      ReadView current = view;
      if (current.tryAcquire()) {
        return current;
      }
      if (closed) {
        throw new StoreClosedException();
      }
      // There is already a newer view, or the content is being replaced; wait for the replacement.
      awaitReplacement();
    }
  }

  @SuppressWarnings("LockNotBeforeTry") // only waits for the replacement to finish
  private void awaitReplacement() {
    replaceLock.lock();
    replaceLock.unlock();
  }

  /** A copy of the view. The caller holds the commit lock, so the storage matches the view. */
  StateCopy copy() {
    AtomicBoolean flag = recalled;
    StorageSnapshot snapshot = storage.get().snapshot();
    StateCopy copy =
        new StateCopy(
            meta(),
            ReadView.members(snapshot),
            snapshot,
            flag::get,
            () -> openCopies.remove(snapshot));
    openCopies.put(snapshot, copy.meta());
    return copy;
  }

  /** See {@link MvccStore#pinnedBytes}. */
  long pinnedBytes() {
    long compacted = meta().size().compactedBytes();
    return openCopies.values().stream().mapToLong(copy -> pinnedBy(copy, compacted)).sum();
  }

  /** A copy also keeps what was compacted, but not yet removed, when the copy was opened. */
  private static long pinnedBy(StoreMeta copy, long compactedBytes) {
    StoreSize old = copy.size();
    long unremoved = copy.compactedRevision() < copy.compactRevision() ? old.compactedBytes() : 0;
    long compactedSince = Math.max(0, compactedBytes - old.compactedBytes());
    return unremoved + Math.min(old.liveBytes(), compactedSince);
  }

  /** Publishes what was just committed, together with {@code meta}. */
  void publish(StoreMeta meta) {
    ReadView old = view;
    view = old.next(meta, storage.get().snapshot());
    old.retire();
    if (closed) {
      view.retire();
    }
  }

  /**
   * Waits for all readers, runs {@code replacement} to replace the content of the storage, and
   * publishes the result. If the replacement throws, the old content is published again, provided
   * that it still exists; otherwise there is no view.
   */
  void replace(Runnable replacement) {
    replaceLock.lock();
    try {
      if (closed) {
        throw new StoreClosedException(); // There is no view left whose readers could be awaited.
      }
      replaceOpen(replacement);
    } finally {
      replaceLock.unlock();
    }
  }

  private void replaceOpen(Runnable replacement) {
    try {
      awaitReaders();
      replacement.run();
      view = newest();
    } catch (RuntimeException | Error e) {
      keepOldContent(e);
      throw e;
    }
  }

  private void keepOldContent(Throwable failure) {
    try {
      view = newest();
    } catch (RuntimeException | Error e) {
      failure.addSuppressed(e);
      closed = true;
    }
  }

  private void awaitReaders() {
    recalled.set(true);
    recalled = new AtomicBoolean();
    ReadView old = view;
    old.retire();
    old.awaitReaders();
  }

  /** Rejects new readers and waits for the current readers. Idempotent. */
  void close() {
    replaceLock.lock();
    try {
      if (!closed) {
        closed = true;
        awaitReaders();
      }
    } finally {
      replaceLock.unlock();
    }
  }
}
