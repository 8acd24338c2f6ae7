package io.replistore.core.internal.recipes;

import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The clock of a process that can be paused, as by a long garbage collection: time advances, but
 * due tasks run only after the process resumes.
 */
public final class PausableTicker implements Ticker {
  private final ManualTicker clock;
  private final List<Runnable> missed = new ArrayList<>();
  private boolean paused;

  public PausableTicker(ManualTicker clock) {
    this.clock = clock;
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    boolean[] cancelled = {false};
    Timer timer = clock.schedule(delay, () -> runOrMiss(() -> runUnless(cancelled, task)));
    return () -> {
      cancelled[0] = true;
      timer.cancel();
    };
  }

  private static void runUnless(boolean[] cancelled, Runnable task) {
    if (!cancelled[0]) {
      task.run();
    }
  }

  private void runOrMiss(Runnable task) {
    if (paused) {
      missed.add(task);
    } else {
      task.run();
    }
  }

  public void pause() {
    paused = true;
  }

  public void wakeUp() {
    paused = false;
    List<Runnable> due = List.copyOf(missed);
    missed.clear();
    due.forEach(Runnable::run);
  }
}
