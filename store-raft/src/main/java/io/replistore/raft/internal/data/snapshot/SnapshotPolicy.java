package io.replistore.raft.internal.data.snapshot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.threads.Tasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Decides when to take a snapshot: after a number of applied entries or bytes, whichever comes
 * first. Entries applied before a restart count too, because they are still in the log.
 *
 * <p>Taking a snapshot truncates the log up to the previous snapshot. A member that is receiving
 * the previous snapshot would then miss the entries after it and need the next snapshot,
 * indefinitely. So while there is such a member, no snapshot is taken and the log grows instead.
 */
final class SnapshotPolicy {
  /** A log of this multiple of {@code bytesMax} is truncated even if a member still needs it. */
  static final int HELD_BACK_MAX = 4;

  /**
   * An empty member executes at most about this much of the log; more costs more than a snapshot.
   */
  private static final long REPLAY_ENTRIES_MAX = 1_000;

  private static final long REPLAY_BYTES_MAX = 1 << 20;

  private final long entriesMax;

  @GuardedBy("this")
  private long bytesMax;

  /** Whether another member still needs the entries that would be truncated. Never blocks. */
  private final BooleanSupplier isLogNeeded;

  private final Executor executor;
  private volatile Runnable trigger = () -> {};
  private volatile boolean isMergedSinceSnapshot;

  @GuardedBy("this")
  private long entries;

  @GuardedBy("this")
  private long bytes;

  @GuardedBy("this")
  private CompletableFuture<Void> finished = CompletableFuture.completedFuture(null);

  /** Starts snapshots on {@code executor}. */
  SnapshotPolicy(long entriesMax, long bytesMax, BooleanSupplier isLogNeeded, Executor executor) {
    this.entriesMax = entriesMax;
    this.bytesMax = bytesMax;
    this.isLogNeeded = isLogNeeded;
    this.executor = executor;
  }

  /** Sets the action that begins a snapshot. It has to lead to a call of {@link #onFinished}. */
  void onDue(Runnable begin) {
    trigger = begin;
  }

  synchronized void setBytesMax(long limit) {
    bytesMax = limit;
  }

  /**
   * Starts a snapshot before it is due.
   *
   * @param isUrgent whether to start it even if another member still needs the log
   */
  void startEarly(boolean isUrgent) {
    synchronized (this) {
      if (!finished.isDone() || (!isUrgent && isLogNeeded.getAsBoolean())) {
        return;
      }
      finished = new CompletableFuture<>();
    }
    begin();
  }

  synchronized CompletableFuture<Void> whenFinished() {
    return finished;
  }

  /** Counts entries that were applied, now or before a restart. */
  synchronized void count(long appliedEntries, long appliedBytes) {
    entries += appliedEntries;
    bytes += appliedBytes;
  }

  /**
   * Starts a snapshot if one is due. Any thread, usually the apply thread, which must not start it
   * directly: jraft blocks until the apply thread's queue has space.
   */
  void check() {
    startIfAbove(Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Like {@link #check}, but a snapshot is due as soon as it saves an empty member some work. */
  void refresh() {
    startIfAbove(isMergedSinceSnapshot ? 1 : REPLAY_ENTRIES_MAX, REPLAY_BYTES_MAX);
  }

  /** A merge has removed compacted versions that the last snapshot still contains. */
  void onMerged() {
    isMergedSinceSnapshot = true;
  }

  private void startIfAbove(long entriesLimit, long bytesLimit) {
    if (tryBegin(entriesLimit, bytesLimit) && !Tasks.isTaken(executor, this::begin)) {
      // No thread is available. The next check finds the snapshot still due.
      onFinished();
    }
  }

  private void begin() {
    resetCounts();
    try {
      trigger.run();
    } catch (RuntimeException | Error e) {
      // Possibly out of memory. Without this reset, no further snapshot would ever start.
      onFinished();
      throw e;
    }
  }

  private synchronized boolean tryBegin(long entriesLimit, long bytesLimit) {
    boolean isDue =
        entries >= Math.min(entriesLimit, entriesMax) || bytes >= Math.min(bytesLimit, bytesMax);
    if (!isDue
        || !finished.isDone()
        || (bytes / HELD_BACK_MAX < bytesMax && isLogNeeded.getAsBoolean())) {
      return false;
    }
    finished = new CompletableFuture<>();
    return true;
  }

  private synchronized void resetCounts() {
    entries = 0;
    bytes = 0;
    isMergedSinceSnapshot = false;
  }

  /**
   * The snapshot is complete or has failed. In both cases the next one is taken after as many
   * entries again.
   */
  synchronized void onFinished() {
    finished.complete(null);
  }
}
