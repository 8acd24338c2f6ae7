package io.replistore.raft.internal.data.space;

import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the accepted entries that the measured free space does not reflect yet. A leader sends a
 * backlog faster than a follower stores it, so a measurement can precede the writes of entries that
 * were accepted long before. One thread at a time measures.
 */
final class UnmeasuredLog {
  private final LongSupplier pendingBytes;
  private final Supplier<Future<?>> lastSnapshot;
  private final AtomicLong acceptedBytes = new AtomicLong();

  /**
   * The part of {@link #acceptedBytes} that the last measurement reflects. This value can decrease,
   * because the pending size is an estimate that each measurement replaces.
   */
  private volatile long measuredBytes;

  private volatile @Nullable Start start;

  /**
   * What was stored when the running measurement began, and the snapshot that had ended by then.
   */
  private record Start(long storedBytes, Future<?> snapshot) {}

  /**
   * Neither argument may block.
   *
   * @param pendingBytes the size of the entries that must still be written to the log or applied
   * @param lastSnapshot a snapshot flushes the applied entries, so a measurement that overlaps one
   *     does not count
   */
  UnmeasuredLog(LongSupplier pendingBytes, Supplier<Future<?>> lastSnapshot) {
    this.pendingBytes = pendingBytes;
    this.lastSnapshot = lastSnapshot;
  }

  /** While too little is unmeasured to cause a measurement, a request of any size is admitted. */
  boolean admits(long bytes, Space space) {
    long unmeasured = acceptedBytes.get() - measuredBytes;
    return unmeasured < space.intervalBytes() || unmeasured + bytes <= space.unmeasuredBytesMax();
  }

  void onAccepted(long bytes) {
    acceptedBytes.addAndGet(bytes);
  }

  void beforeMeasurement() {
    long stored = acceptedBytes.get() - pendingBytes.getAsLong();
    Future<?> snapshot = lastSnapshot.get();
    start = snapshot.isDone() ? new Start(stored, snapshot) : null;
  }

  @SuppressWarnings("ReferenceEquality") // Each snapshot has its own future.
  void onMeasured() {
    Start begun = start;
    if (begun != null && begun.snapshot() == lastSnapshot.get()) {
      measuredBytes = begun.storedBytes();
    }
  }
}
