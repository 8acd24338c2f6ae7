package io.replistore.raft.internal.data.propose;

import java.util.function.LongSupplier;

/**
 * Waits briefly for callers that were just notified of their outcomes, since most of them submit
 * the next command immediately. If the first new command were sent alone, the other commands would
 * wait for its entry, and its caller would then wait for theirs: two log entries where one is
 * enough.
 */
final class BatchLinger {
  /** A fraction of an entry's latency, and enough for threads to wake up on a busy machine. */
  private static final long TIMEOUT_NANOS = 100_000;

  /** The maximum number of waits that are skipped after an unsuccessful wait. */
  static final int SKIPS_MAX = 63;

  private final LongSupplier nanos;
  private final Runnable pause;

  /** The current backoff, in skipped waits; reset when most callers return in time. */
  private int skips;

  private int skipsLeft;

  /** Calls {@code pause} between polls, to let the awaited threads run. */
  BatchLinger(LongSupplier nanos, Runnable pause) {
    this.nanos = nanos;
    this.pause = pause;
  }

  /**
   * Returns when as many items have arrived as callers were notified, or after a short timeout.
   *
   * @param reported the number of notified callers
   * @param arrived the number of items that have arrived since
   */
  synchronized void await(int reported, LongSupplier arrived) {
    if (skipsLeft > 0) {
      skipsLeft--;
      return;
    }
    long end = nanos.getAsLong() + TIMEOUT_NANOS;
    while (arrived.getAsLong() < reported && end - nanos.getAsLong() > 0) {
      pause.run();
    }
    skips = 4 * arrived.getAsLong() >= 3L * reported ? 0 : Math.min(SKIPS_MAX, 2 * skips + 1);
    skipsLeft = skips;
  }
}
