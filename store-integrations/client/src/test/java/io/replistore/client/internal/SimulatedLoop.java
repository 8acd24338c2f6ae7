package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.client.internal.transport.Loop;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;

/** A loop on the test's thread, with a clock that only the test advances. */
public final class SimulatedLoop implements Loop {
  private final ManualTicker clock = new ManualTicker();
  private final List<Throwable> failures = new ArrayList<>();

  @Override
  public void execute(Runnable task) {
    schedule(Duration.ZERO, task);
  }

  @Override
  public boolean isCurrent() {
    return true;
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    return clock.schedule(
        delay,
        () -> {
          try {
            task.run();
          } catch (RuntimeException | AssertionError e) {
            failures.add(e);
          }
        });
  }

  public void advance(Duration duration) {
    clock.advance(duration);
    assertThat(failures).isEmpty();
  }
}
