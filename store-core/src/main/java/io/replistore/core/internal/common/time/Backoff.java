package io.replistore.core.internal.common.time;

import io.replistore.core.internal.common.util.Nanos;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Exponential backoff with jitter: each delay is random below a limit that doubles from a minimum
 * to a maximum. Attempts may be made on different threads, but only one at a time.
 */
public final class Backoff {
  private static final Duration MIN = Duration.ofMillis(100);
  private static final Duration MAX = Duration.ofSeconds(5);

  private final Duration min;
  private final Duration max;
  private volatile Duration limit;

  /** From 100 ms to 5 s, for background work that waits for the store to become available. */
  public Backoff() {
    this(MIN, MAX);
  }

  public Backoff(Duration min, Duration max) {
    this.min = min;
    this.max = max;
    this.limit = min;
  }

  /**
   * A random delay of more than half of {@code limit} and at most {@code limit}, so that requests
   * that failed together are not retried together. A test that advances a manual clock by {@code
   * limit} sees exactly one retry.
   */
  public static Duration jittered(Duration limit) {
    long nanos = Nanos.of(limit);
    return Duration.ofNanos(nanos - ThreadLocalRandom.current().nextLong(Math.max(1, nanos / 2)));
  }

  /** The delay before the next attempt, in the upper half of the limit. */
  public Duration next() {
    return jittered(nextLimit());
  }

  /** A delay anywhere below the limit, which spreads writers that contend with each other best. */
  public Duration nextWithFullJitter() {
    return Duration.ofNanos(ThreadLocalRandom.current().nextLong(nextLimit().toNanos()));
  }

  private Duration nextLimit() {
    Duration current = limit;
    Duration doubled = current.multipliedBy(2);
    limit = doubled.compareTo(max) < 0 ? doubled : max;
    return current;
  }

  /** An attempt has succeeded, so the next delay is the shortest again. */
  public void reset() {
    limit = min;
  }
}
