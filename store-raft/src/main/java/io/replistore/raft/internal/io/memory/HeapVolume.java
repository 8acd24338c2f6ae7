package io.replistore.raft.internal.io.memory;

import io.replistore.core.internal.store.storage.Table;
import io.replistore.raft.internal.io.jraft.Volume;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The space of a {@link MemoryDisk}, which has no files to measure or to limit.
 *
 * <p>Slows the log down while its snapshot is late. Only a snapshot truncates the log, and it is
 * written to a real disk, so appends at the speed of memory would otherwise fill the heap whenever
 * that disk is busy.
 */
final class HeapVolume implements Volume {
  /** Bounded, so that a snapshot that hangs does not stop the member. */
  private static final long WAIT_MILLIS = 200;

  private final long heapBytes;

  /** What may be appended during a snapshot without waiting. */
  private final long bytesMax;

  private final AtomicLong bytes = new AtomicLong();
  private volatile Future<?> snapshot = CompletableFuture.completedFuture(null);

  HeapVolume(long heapBytes) {
    this.heapBytes = heapBytes;
    bytesMax = heapBytes == 0 ? Long.MAX_VALUE : heapBytes / 16;
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }

  @Override
  public void onSnapshot(Future<?> finished) {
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

  @Override
  public OptionalLong freeBytes() {
    return OptionalLong.empty();
  }

  @Override
  public long volumeBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public long fileBytes() {
    return 0;
  }

  @Override
  public long logBytes() {
    return 0;
  }

  @Override
  public long unfinishedSnapshotBytes() {
    return 0;
  }

  @Override
  public long tableBytes(Table table) {
    return 0;
  }

  @Override
  public long keyBytes(Table table) {
    return 0;
  }

  @Override
  public long obsoleteBytes() {
    return 0;
  }

  @Override
  public boolean logEntriesExceed(long bytes) {
    return false;
  }

  @Override
  public void limitMerges(long bytes) {}

  @Override
  public void limitLogFiles(long bytes) {}

  @Override
  public Optional<String> snapshotRejection() {
    return Optional.empty();
  }

  @Override
  public boolean isSnapshotTooLarge() {
    return false;
  }
}
