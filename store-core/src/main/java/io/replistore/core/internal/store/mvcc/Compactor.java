package io.replistore.core.internal.store.mvcc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Physically removes the versions that a compaction made unreadable, in the background and in
 * bounded batches.
 *
 * <p>The compactor scans the changes since the last compaction, not the keys. For a compaction at
 * revision 9 after a compaction at 4:
 *
 * <pre>
 * 4 put a      kept by the last compaction
 * 6 put a      so 4 goes
 * 7 put b      nothing before it
 * 8 delete a   so 6 goes, and so does 8 itself: the key did not exist at 9
 * 9 delete b   so 7 goes; 9 stays, because a watch may begin at the compact revision
 * </pre>
 *
 * <p>A run can be interrupted at any point, and the next run resumes after the last completed part.
 * This is safe because versions that depend on each other are removed in the same batch, so a
 * second run finds everything that the first run left.
 */
public final class Compactor {
  private static final Log log = Slf4jLog.of(Compactor.class);
  private static final int BATCH_RECORDS_MAX = 1000;

  /** An approximate byte limit per batch, because keys may be long. */
  private static final long BATCH_BYTES_MAX = 4 << 20;

  /**
   * After this many batches, progress is recorded and a new view is taken, because disk space
   * cannot be reclaimed while a view still references the removed versions.
   */
  private static final int PART_BATCHES = 100;

  private final MvccStore store;
  private final Executor executor;
  private final int partBatches;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition idle = lock.newCondition();

  @GuardedBy("lock")
  private final List<Waiter> waiters = new ArrayList<>();

  /** Whether a run is active or scheduled. */
  @GuardedBy("lock")
  private boolean running;

  /** Whether the compactor is paused or has ended. */
  private volatile boolean stopped;

  private volatile boolean ended;

  private record Waiter(long revision, CompletableFuture<Void> done) {}

  public Compactor(MvccStore store, Executor executor) {
    this(store, executor, PART_BATCHES);
  }

  /** For tests: a compactor with {@code partBatches} batches per part. */
  Compactor(MvccStore store, Executor executor, int partBatches) {
    this.store = store;
    this.executor = executor;
    this.partBatches = partBatches;
  }

  /** Starts removing, if the last compaction of the store is not finished. */
  public void start() {
    lock.lock();
    try {
      StoreMeta meta = store.meta();
      if (running || stopped || meta.compactedRevision() >= meta.compactRevision()) {
        return;
      }
      running = true;
    } finally {
      lock.unlock();
    }
    try {
      executor.execute(this::run);
    } catch (RejectedExecutionException e) {
      finish(new StoreClosedException());
    } catch (OutOfMemoryError e) {
      // No thread could be created. The next write restarts the removal.
      finish(StoreException.unexpected("compacted versions cannot be removed", e));
    }
  }

  /**
   * Completes when all versions that a compaction at {@code revision} made unreadable are removed.
   */
  public CompletableFuture<Void> whenFinished(long revision) {
    Waiter waiter = new Waiter(revision, new CompletableFuture<>());
    lock.lock();
    try {
      waiters.add(waiter);
    } finally {
      lock.unlock();
    }
    start();
    completeWaiters();
    if (ended) {
      failWaiters(new StoreClosedException());
    }
    return waiter.done();
  }

  /**
   * Stops the present run after its current batch, waits until the run has stopped, and prevents
   * further runs.
   */
  public void pause() {
    stopped = true;
    lock.lock();
    try {
      while (running) {
        idle.awaitUninterruptibly();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Ends a {@link #pause()}. */
  public void resume() {
    stopped = ended;
    start();
    completeWaiters();
  }

  /**
   * Stops permanently. Like {@link #pause()}, but pending futures fail with {@link
   * StoreClosedException}.
   */
  public void stop() {
    ended = true;
    pause();
    failWaiters(new StoreClosedException());
  }

  private void run() {
    try {
      long target = store.meta().compactRevision();
      while (!stopped && store.meta().compactedRevision() < target) {
        long finished = removePart(target);
        if (!stopped) {
          store.finishCompaction(finished);
        }
      }
      finish(null);
    } catch (RuntimeException | Error e) {
      // Catch errors such as OutOfMemoryError too, so that threads waiting for the run do not hang.
      StoreException failure = StoreException.unexpected("compacted versions cannot be removed", e);
      finish(failure);
      if (!stopped) {
        log.error("failed to remove compacted versions; will retry after the next write", e);
        store.onFailure(failure);
      }
      return;
    }
    start();
  }

  private void finish(@Nullable RuntimeException failure) {
    lock.lock();
    try {
      running = false;
      idle.signalAll();
    } finally {
      lock.unlock();
    }
    if (failure != null) {
      failWaiters(failure);
    } else {
      completeWaiters();
    }
  }

  /** Returns the revision up to which removal is complete, unless the compactor was stopped. */
  private long removePart(long target) {
    try (ReadView view = store.read()) {
      long finished = view.meta().compactedRevision();
      byte[] from = RevisionCodec.lowest(Math.max(finished, 0));
      byte[] to = RevisionCodec.lowest(target + 1);
      try (StorageIterator records = view.snapshot().scan(Table.REVISIONS, from, to);
          StorageIterator versions =
              view.snapshot().scan(Table.INDEX, HistoryCodec.lowest(), HistoryCodec.end(null))) {
        for (int batches = 0; records.isValid() && !stopped; batches++) {
          long before = RevisionCodec.main(records.key()) - 1;
          if (batches >= partBatches && before > finished) {
            return before;
          }
          removeBatch(records, versions, target);
        }
      }
    }
    return target;
  }

  private void removeBatch(StorageIterator records, StorageIterator versions, long target) {
    try (StorageBatch batch = store.storage().newBatch()) {
      List<byte[]> replaced = new ArrayList<>();
      long bytes = 0;
      for (int i = 0; i < BATCH_RECORDS_MAX && bytes < BATCH_BYTES_MAX && records.isValid(); i++) {
        byte[] record = records.value();
        visitChange(batch, records.key(), record, replaced, target);
        bytes += record.length;
        records.next();
      }
      // In key order, the scan reads each block of the index at most once per batch.
      replaced.sort(Arrays::compareUnsigned);
      replaced.forEach(below -> removeVersion(batch, versions, below));
      if (!batch.isEmpty()) {
        store.commitCompaction(batch);
      }
    }
  }

  /**
   * Removes the change if it is an obsolete tombstone, and adds the index position of the version
   * that the change replaced to {@code replaced}.
   */
  private static void visitChange(
      StorageBatch batch, byte[] revisionKey, byte[] record, List<byte[]> replaced, long target) {
    Bytes key = RecordCodec.key(record);
    long main = RevisionCodec.main(revisionKey);
    boolean isTombstone = RecordCodec.isTombstone(record);
    if (!isTombstone && RecordCodec.createRevision(record) == main) {
      return; // The put created the key. An earlier tombstone is removed on its own.
    }
    if (isTombstone && main < target) {
      batch.delete(Table.REVISIONS, revisionKey);
      batch.delete(Table.INDEX, HistoryCodec.key(key, main));
    }
    replaced.add(HistoryCodec.key(key, main - 1));
  }

  private static void removeVersion(StorageBatch batch, StorageIterator versions, byte[] below) {
    versions.seek(below);
    if (versions.isValid() && HistoryCodec.isSameKey(versions.key(), below)) {
      byte[] replaced = versions.key();
      long mod = HistoryCodec.mod(replaced);
      int sub = HistoryCodec.decode(versions.value(), mod).sub();
      batch.delete(Table.REVISIONS, RevisionCodec.encode(mod, sub));
      batch.delete(Table.INDEX, replaced);
    }
  }

  private void completeWaiters() {
    takeWaiters(store.meta().compactedRevision()).forEach(waiter -> waiter.done().complete(null));
  }

  private void failWaiters(RuntimeException failure) {
    takeWaiters(Long.MAX_VALUE).forEach(waiter -> waiter.done().completeExceptionally(failure));
  }

  private List<Waiter> takeWaiters(long upTo) {
    lock.lock();
    try {
      List<Waiter> taken = waiters.stream().filter(waiter -> waiter.revision() <= upTo).toList();
      waiters.removeIf(waiter -> waiter.revision() <= upTo);
      return taken;
    } finally {
      lock.unlock();
    }
  }
}
