package io.replistore.core.internal.engine.standalone;

import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.util.Upkeep;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Timer;

/**
 * A clock that settles the dispatcher after each task, so that listeners are called before a test's
 * call of {@code advance} returns.
 */
public record SettlingTicker(Ticker clock, Dispatcher dispatcher) implements Ticker {
  private static final ScopedValue<Boolean> IN_TASK = ScopedValue.newInstance();

  /** Whether the caller is inside a task, so that its clock cannot move until it returns. */
  public static boolean isInTask() {
    return IN_TASK.isBound();
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public long epochMillis() {
    return clock.epochMillis();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    // Another ticker may pass its tasks on to a manual one, but can have a wall clock that jumps.
    return clock.schedule(
        delay,
        clock instanceof ManualTicker && task instanceof Upkeep upkeep
            ? new SettlingUpkeep(upkeep, this)
            : () -> run(task));
  }

  private void run(Runnable task) {
    ScopedValue.where(IN_TASK, true)
        .run(() -> {
          try {
            task.run();
          } finally {
            dispatcher.settle();
          }
        });
  }

  private record SettlingUpkeep(Upkeep task, SettlingTicker ticker) implements Upkeep {

    @Override
    public void run() {
      ticker.run(task);
    }

    @Override
    public long intervalNanos() {
      return task.intervalNanos();
    }

    @Override
    public long idleUntilNanos() {
      return task.idleUntilNanos();
    }

    @Override
    public long latestRunNanos() {
      return task.latestRunNanos();
    }

    @Override
    public void onOmitted(long lastNanos) {
      task.onOmitted(lastNanos);
    }
  }
}
