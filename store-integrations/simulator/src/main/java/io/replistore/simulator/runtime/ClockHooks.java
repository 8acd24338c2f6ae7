package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import java.time.Instant;

/** The hooks for clocks. All processes share the monotonic clock; each has its own wall clock. */
public final class ClockHooks {
  /** Every run begins at 2030-01-01T00:00:00Z. */
  private static final long EPOCH_NANOS = 1_893_456_000_000_000_000L;

  /** Far from 0, because some code uses that for "never". */
  private static final long UPTIME_NANOS = 86_400_000_000_000L;

  private ClockHooks() {}

  @Hook(value = INSTEAD, type = "java.lang.System")
  public static long nanoTime() {
    Task me = Task.current();
    return me == null ? System.nanoTime() : UPTIME_NANOS + read(me);
  }

  @Hook(value = INSTEAD, type = "java.lang.System")
  public static long currentTimeMillis() {
    Task me = Task.current();
    return me == null ? System.currentTimeMillis() : epochNanos(me) / 1_000_000;
  }

  @Hook(value = AFTER, type = "java.time.Clock")
  public static Instant currentInstant(Instant real) {
    Task me = Task.current();
    return me == null ? real : Instant.ofEpochSecond(0, epochNanos(me));
  }

  private static long epochNanos(Task me) {
    return EPOCH_NANOS + read(me) + me.group.clockSkewNanos;
  }

  /** Initializers run in whichever seed first needs them, so they see the start of the run. */
  private static long read(Task me) {
    return me.quiet > 0 ? 0 : me.scheduler.readClock();
  }
}
