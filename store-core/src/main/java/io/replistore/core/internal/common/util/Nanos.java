package io.replistore.core.internal.common.util;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Arithmetic with nanoseconds in a {@code long} that does not overflow: a time that is too far in
 * the future becomes {@link Long#MAX_VALUE}, after 292 years, which means "never".
 */
public final class Nanos {
  private Nanos() {}

  /** The length of {@code duration}, or the nearest that a {@code long} can hold. */
  public static long of(Duration duration) {
    return TimeUnit.NANOSECONDS.convert(duration);
  }

  /** As {@link #of} for a length in milliseconds. */
  public static long ofMillis(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** The time {@code nanos} after {@code time}, or {@link Long#MAX_VALUE} if it would overflow. */
  public static long plus(long time, long nanos) {
    long sum = time + nanos;
    return nanos > 0 && sum < time ? Long.MAX_VALUE : sum;
  }
}
