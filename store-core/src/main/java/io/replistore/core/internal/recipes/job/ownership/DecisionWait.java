package io.replistore.core.internal.recipes.job.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays runs until the store has decided which instance executes them. Thread-safe. The monitor is
 * never held while calling out, because the callers take locks of their own.
 */
final class DecisionWait {
  private final Duration waitMax;
  private final Runnable onTimeout;

  @GuardedBy("this")
  private CountDownLatch changed = new CountDownLatch(1);

  @GuardedBy("this")
  private boolean hasTimedOut;

  /** Shared by all runs until the next decision, so an outage blocks a scheduler once. */
  @GuardedBy("this")
  private @Nullable Long deadline;

  /** Calls {@code onTimeout} at most once between two decisions. */
  DecisionWait(Duration waitMax, Runnable onTimeout) {
    this.waitMax = waitMax;
    this.onTimeout = onTimeout;
  }

  /** Counts toward the timeout as {@link #await} does, but without waiting. */
  boolean hasTimeLeft() {
    return remainingNanos(nextChange()) >= 0;
  }

  /** Returns false after the timeout or an interrupt. */
  boolean await(BooleanSupplier isUndecided) {
    while (true) {
      CountDownLatch change = nextChange();
      if (!isUndecided.getAsBoolean()) {
        return true;
      }
      long remaining = remainingNanos(change);
      if (remaining < 0) {
        return false;
      }
      try {
        change.await(remaining, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  /** Starts the timeout if necessary. Negative once it has passed. */
  private long remainingNanos(CountDownLatch change) {
    synchronized (this) {
      if (!change.equals(changed)) {
        return 0; // A deadline that started after a decision would shorten the next wait.
      }
      if (hasTimedOut) {
        return -1;
      }
      if (deadline == null) {
        deadline = System.nanoTime() + waitMax.toNanos();
      }
      long remaining = deadline - System.nanoTime();
      if (remaining > 0) {
        return remaining;
      }
      hasTimedOut = true;
    }
    onTimeout.run();
    return -1;
  }

  private synchronized CountDownLatch nextChange() {
    return changed;
  }

  /** Makes the waiting runs check their condition again. */
  synchronized void wake() {
    changed.countDown();
    changed = new CountDownLatch(1);
  }

  /** As {@link #wake}, and restarts the timeout. */
  synchronized void onDecided() {
    deadline = null;
    hasTimedOut = false;
    wake();
  }
}
