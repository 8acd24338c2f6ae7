package io.replistore.simulator.worker;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time that counts toward the limits of a run: how long the JVM has computed or waited by
 * itself, but not how long other processes have kept it from the CPU.
 */
final class WorkClock {
  static final Duration TICK = Duration.ofSeconds(1);

  /** A JVM that computes gets more in a tick, even on a very busy machine. */
  private static final Duration IDLE_CPU_MAX = Duration.ofMillis(50);

  private final LongSupplier cpuNanos;
  private long lastCpuNanos;
  private Duration elapsed = Duration.ZERO;

  WorkClock(LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    lastCpuNanos = cpuNanos.getAsLong();
  }

  /** Call this after each {@link #TICK} of real time. Returns the time so far. */
  Duration tick() {
    long now = cpuNanos.getAsLong();
    Duration used = Duration.ofNanos(now - lastCpuNanos);
    lastCpuNanos = now;
    boolean isStarved = used.compareTo(IDLE_CPU_MAX) > 0 && used.compareTo(TICK) < 0;
    elapsed = elapsed.plus(isStarved ? used : TICK);
    return elapsed;
  }
}
