package io.replistore.raft.internal.propose;

import java.util.function.LongSupplier;

/**
 * Waits briefly for callers that were just notified of their outcomes, since most of them submit
 * the next command immediately. If the first of these were sent alone, the others would wait for it
 * and it would then wait for them: two log entries where one is enough.
 */
final class BatchLinger {
  /** A fraction of an entry's latency, and enough for threads to wake up on a busy machine. */
  private static final long TIMEOUT_NANOS = 100_000;

  /** The maximum number of waits that are skipped after an unsuccessful wait. */
  static final int RESTS_MAX = 63;

  private final LongSupplier nanos;
  private final Runnable pause;

  /** The current backoff, in skipped waits; reset when most callers return in time. */
  private int rests;

  private int restsLeft;

  /**
   * Creates the helper.
   *
   * @param nanos the clock
   * @param pause called between polls, to let the awaited threads run
   */
  BatchLinger(LongSupplier nanos, Runnable pause) {
    this.nanos = nanos;
    this.pause = pause;
  }

  /**
   * Returns when as many items have arrived as callers were notified, or after a short timeout.
   *
   * @param reported the number of notified callers
   * @param came the number of items that have arrived since
   */
  synchronized void await(int reported, LongSupplier came) {
    if (restsLeft > 0) {
      restsLeft--;
      return;
    }
    long end = nanos.getAsLong() + TIMEOUT_NANOS;
    while (came.getAsLong() < reported && end - nanos.getAsLong() > 0) {
      pause.run();
    }
    rests = 4 * came.getAsLong() >= 3L * reported ? 0 : Math.min(RESTS_MAX, 2 * rests + 1);
    restsLeft = rests;
  }
}
