package io.replistore.core.internal.common.time;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks all waiters at a fixed interval for as long as there are any. This is cheaper than a timer
 * per waiter, and may be late by one interval.
 */
public final class Sweep {
  private final Ticker ticker;
  private final Duration interval;
  private final Runnable check;
  private final BooleanSupplier isNeeded;
  private final AtomicReference<@Nullable Check> next = new AtomicReference<>();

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
    start(interval);
  }

  /** Like {@link #start()}, for a waiter that needs no check before {@code delay} has passed. */
  public void start(Duration delay) {
    Duration first = delay.compareTo(interval) > 0 ? delay : interval;
    long due = ticker.nanos() + first.toNanos();
    for (Check old = next.get(); old == null || old.dueNanos - due > 0; old = next.get()) {
      Check planned = new Check(due);
      if (next.compareAndSet(old, planned)) {
        schedule(first, planned);
        return;
      }
    }
  }

  private void schedule(Duration delay, Check planned) {
    try {
      ticker.schedule(delay, planned);
    } catch (RuntimeException | Error e) {
      // Out of memory or stack. The next waiter must try again.
      next.compareAndSet(planned, null);
      throw e;
    }
  }

  private final class Check implements Runnable {
    private final long dueNanos;

    Check(long dueNanos) {
      this.dueNanos = dueNanos;
    }

    @Override
    public void run() {
      if (next.get() != this) {
        return; // An earlier check has replaced this one.
      }
      try {
        check.run();
      } finally {
        // Clear before checking, so that a waiter added later starts the next sweep.
        next.compareAndSet(this, null);
        if (isNeeded.getAsBoolean()) {
          start();
        }
      }
    }
  }
}
