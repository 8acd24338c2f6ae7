package io.replistore.simulator.device;

import io.replistore.simulator.runtime.MonotonicClock;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * Draws a clock rate for each machine and an origin for each process. Only the ratio of two rates
 * matters to Replistore, so no clock is fast, and a TTL never ends early in simulated time.
 */
public final class ClockDrift {
  /** {@code leaderLeaseReads} assumes that no clock runs at 3/4 of the rate of another, or less. */
  public static final double SLOWEST = 0.76;

  private static final long UPTIME_NANOS_MIN = 10_000_000_000L;

  /** For uptimes of up to 3 years. */
  private static final int UPTIME_DECADES = 7;

  private final Random random;
  private final Map<String, Double> rates = new HashMap<>();

  ClockDrift(Random random) {
    this.random = random;
  }

  MonotonicClock newClock(String machine) {
    double uptime = UPTIME_NANOS_MIN * StrictMath.pow(10, random.nextDouble(UPTIME_DECADES));
    return new MonotonicClock((long) uptime, rates.computeIfAbsent(machine, absent -> newRate()));
  }

  /** Mostly the extremes, because only those test a margin. */
  private double newRate() {
    return switch (random.nextInt(5)) {
      case 0, 1 -> SLOWEST;
      case 2, 3 -> 1;
      default -> random.nextDouble(SLOWEST, 1);
    };
  }
}
