package io.replistore.core.time;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Checks all waiters at a fixed interval for as long as there are any. This is cheaper than a timer
 * per waiter, and may be late by one interval.
 */
public final class Sweep {
  private final Ticker ticker;
  private final Duration interval;
  private final Runnable check;
  private final BooleanSupplier isNeeded;
  private final AtomicBoolean isScheduled = new AtomicBoolean();

  /**
   * Calls both functions on the thread of {@code ticker}.
   *
   * @param check examines all waiters
   * @param isNeeded whether there are any
   */
  public Sweep(Ticker ticker, Duration interval, Runnable check, BooleanSupplier isNeeded) {
    this.ticker = ticker;
    this.interval = interval;
    this.check = check;
    this.isNeeded = isNeeded;
  }

  /** Starts sweeping for a new waiter. Must be called after {@code isNeeded} can see the waiter. */
  public void start() {
    if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
      try {
        ticker.schedule(interval, this::run);
      } catch (RuntimeException | Error e) {
        // Out of memory or stack. The next waiter must try again.
        isScheduled.set(false);
        throw e;
      }
    }
  }

  private void run() {
    try {
      check.run();
    } finally {
      // Clear before checking, so that a waiter added later starts the next sweep.
      isScheduled.set(false);
      if (isNeeded.getAsBoolean()) {
        start();
      }
    }
  }
}
