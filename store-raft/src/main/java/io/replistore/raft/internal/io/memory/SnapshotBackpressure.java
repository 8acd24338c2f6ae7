package io.replistore.raft.internal.io.memory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Slows a log on the heap down while its snapshot is late. Only a snapshot truncates the log, and
 * it is written to a real disk, so appends at the speed of memory would otherwise fill the heap
 * whenever that disk is busy.
 */
final class SnapshotBackpressure {
  /** Bounded, so that a snapshot that hangs does not stop the member. */
  private static final long WAIT_MILLIS = 200;

  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();
  private volatile Future<?> snapshot = CompletableFuture.completedFuture(null);

  /** {@code bytesMax} may be appended during a snapshot without waiting. */
  SnapshotBackpressure(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void onSnapshot(Future<?> finished) {
    bytes.set(0);
    snapshot = finished;
  }

  /** Called on the log's thread, which it may block. */
  void onAppend(long appendedBytes) {
    if (bytes.addAndGet(appendedBytes) > bytesMax) {
      try {
        snapshot.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException | TimeoutException e) {
        // The next append waits again.
      }
    }
  }
}
