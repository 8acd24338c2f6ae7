package io.replistore.core.internal.common.time;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sets a timer for a point in time instead of a delay. A test may move a manual clock between
 * reading the time and setting the timer, and a timer that was set with a simple delay would then
 * be late, or never fire.
 */
public final class AbsoluteTimer {
  /** How late a timer may be because of the time that setting it has taken. */
  private static final long LATE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

  private static final int ATTEMPTS_MAX = 10;

  private AbsoluteTimer() {}

  /**
   * Runs {@code task} at {@code atNanos}; returns empty, and does not run it, if that time has
   * already passed.
   */
  public static Optional<Ticker.Timer> set(Ticker ticker, long atNanos, Runnable task) {
    for (int attempt = 1; ; attempt++) {
      long before = ticker.nanos();
      if (before >= atNanos) {
        return Optional.empty();
      }
      Ticker.Timer timer = ticker.schedule(Duration.ofNanos(atNanos - before), task);
      boolean isInTime = ticker.nanos() - before < LATE_NANOS_MAX;
      if (isInTime || attempt == ATTEMPTS_MAX) {
        return Optional.of(timer);
      }
      timer.cancel();
    }
  }
}
