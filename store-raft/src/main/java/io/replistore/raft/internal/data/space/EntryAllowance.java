package io.replistore.raft.internal.data.space;

import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the entries that a follower has accepted since its allowance was renewed. A renewal takes
 * a measurement and then an exchange of reports with the leader, because a leader can send entries
 * faster than a follower stores them, and faster than its report on their total size arrives. One
 * thread at a time measures.
 */
final class EntryAllowance {
  private final LongSupplier pendingBytes;
  private final Supplier<Future<?>> lastSnapshot;
  private final AtomicLong acceptedBytes = new AtomicLong();

  /**
   * The part of {@link #acceptedBytes} that the last measurement reflects. This value can decrease,
   * because the pending size is an estimate that each measurement replaces.
   */
  private volatile long measuredBytes;

  /** The value of {@link #measuredBytes} at the last renewal. */
  private volatile long renewedBytes;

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
  EntryAllowance(LongSupplier pendingBytes, Supplier<Future<?>> lastSnapshot) {
    this.pendingBytes = pendingBytes;
    this.lastSnapshot = lastSnapshot;
  }

  /**
   * Whether entries of {@code bytes} are within {@code allowedBytes}. A request of any size is
   * accepted while too little of the allowance is used to cause a measurement.
   */
  boolean fits(long bytes, long allowedBytes) {
    long used = Math.max(0, acceptedBytes.get() - Math.min(measuredBytes, renewedBytes));
    return used < allowedBytes / Space.MEASUREMENTS_PER_ALLOWANCE || used + bytes <= allowedBytes;
  }

  void take(long bytes) {
    acceptedBytes.addAndGet(bytes);
  }

  /** The entries that the last measurement reflects no longer count. */
  void renew() {
    renewedBytes = measuredBytes;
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
