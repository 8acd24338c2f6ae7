package io.replistore.simulator.runtime;

/**
 * The source of {@code nanoTime} and of timeouts in one process.
 *
 * @param originNanos its reading at the start of the run
 * @param rate how far it advances per simulated nanosecond
 */
public record MonotonicClock(long originNanos, double rate) {
  /** That of the test. Its origin is far from 0, because some code uses that for "never". */
  public static final MonotonicClock EXACT = new MonotonicClock(86_400_000_000_000L, 1);

  long read(long simulatedNanos) {
    return originNanos + (rate == 1 ? simulatedNanos : (long) (simulatedNanos * rate));
  }

  /** The simulated time after which it has advanced by at least {@code nanos}. */
  long toSimulated(long nanos) {
    return rate == 1 ? nanos : (long) Math.ceil((nanos + 1.0) / rate);
  }
}
