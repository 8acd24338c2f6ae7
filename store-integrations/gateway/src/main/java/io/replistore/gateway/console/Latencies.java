package io.replistore.gateway.console;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A latency histogram that resets when it is read. It has four buckets per doubling, so a value is
 * at most 20 % too high.
 */
final class Latencies {
  private static final int STEPS = 4;

  /** Latencies are clamped to between a microsecond and a minute. */
  private static final long NANOS_MIN = 1 << 10;

  private static final int DOUBLINGS = 26;
  private static final double MOST = 0.99;

  private final AtomicLongArray counts = new AtomicLongArray(STEPS * DOUBLINGS);

  /**
   * The summary of one period.
   *
   * @param count the number of operations
   * @param nanos the p99 latency; 0 if there were no operations
   */
  record Summary(long count, double nanos) {}

  void add(long nanos) {
    double doublings = Math.log(Math.max(1, (double) nanos / NANOS_MIN)) / Math.log(2);
    counts.incrementAndGet(Math.min(counts.length() - 1, (int) (doublings * STEPS)));
  }

  /** Summarizes the latencies added since the last call. */
  Summary take() {
    long[] taken = new long[counts.length()];
    long count = 0;
    for (int i = 0; i < taken.length; i++) {
      taken[i] = counts.getAndSet(i, 0);
      count += taken[i];
    }
    long slower = count;
    for (int i = 0; i < taken.length; i++) {
      slower -= taken[i];
      if (count > 0 && slower <= count * (1 - MOST)) {
        return new Summary(count, NANOS_MIN * Math.pow(2, (i + 1.0) / STEPS));
      }
    }
    return new Summary(0, 0);
  }
}
