package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import java.time.Instant;

/** The hooks for clocks. Each process has a {@link MonotonicClock} and a wall clock. */
public final class ClockHooks {
  /** Every run begins at 2030-01-01T00:00:00Z. */
  private static final long EPOCH_NANOS = 1_893_456_000_000_000_000L;

  private static final String TIMERS = "java.util.concurrent.ScheduledThreadPoolExecutor";

  private ClockHooks() {}

  @Hook(value = INSTEAD, type = "java.lang.System")
  public static long nanoTime() {
    Task me = Task.current();
    if (me == null) {
      return System.nanoTime();
    }
    return (me.quiet > 0 ? MonotonicClock.EXACT : me.clock()).read(read(me));
  }

  /** A task is due by the clock of the executor's process, whichever process schedules it. */
  @Hook(value = BEFORE, type = TIMERS)
  public static void triggerTime(Object executor, long delay) {
    Task me = Task.active();
    TaskGroup owner = me == null ? null : me.scheduler.pools.get(executor);
    if (me != null && owner != null) {
      me.borrowClock(owner.clock());
    }
  }

  @Hook(value = AFTER, type = TIMERS, methods = "triggerTime")
  public static long returnClock(long reading) {
    Task me = Task.active();
    if (me != null) {
      me.borrowClock(null);
    }
    return reading;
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
