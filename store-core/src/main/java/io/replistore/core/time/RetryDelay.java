package io.replistore.core.time;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential backoff with jitter: up to 100 ms, then up to twice as long each time, up to 5 s.
 * Attempts may be made on different threads, but only one at a time.
 */
public final class RetryDelay {
  private static final Duration MIN = Duration.ofMillis(100);
  private static final Duration MAX = Duration.ofSeconds(5);

  private volatile Duration next = MIN;

  public RetryDelay() {}

  /**
   * A random delay of more than half of {@code limit} and at most {@code limit}, so that requests
   * that failed together are not retried together. A test that advances a manual clock by {@code
   * limit} sees exactly one retry.
   */
  public static Duration jittered(Duration limit) {
    long nanos = Nanos.of(limit);
    return Duration.ofNanos(nanos - ThreadLocalRandom.current().nextLong(Math.max(1, nanos / 2)));
  }

  /** The delay before the next attempt. */
  public Duration next() {
    Duration limit = next;
    Duration doubled = limit.multipliedBy(2);
    next = doubled.compareTo(MAX) < 0 ? doubled : MAX;
    return jittered(limit);
  }

  /** An attempt has succeeded, so the next delay is the shortest again. */
  public void reset() {
    next = MIN;
  }
}
