package io.replistore.spring.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays runs until the store has decided which instance executes them. Thread-safe. The monitor is
 * never held while waiting or calling out: on JDK 21 that would pin the carrier of a virtual
 * thread.
 */
public final class DecisionWait {
  private final Duration waitMax;
  private final Runnable onTimeout;

  /** The schedules with a run that has had to wait, until that run returns. */
  private final Set<Schedule> delayed = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private CountDownLatch changed = new CountDownLatch(1);

  @GuardedBy("this")
  private boolean hasTimedOut;

  /** Shared by all runs until the next decision, so an outage blocks a scheduler once. */
  @GuardedBy("this")
  private @Nullable Long deadline;

  /** Calls {@code onTimeout} at most once between two decisions. */
  public DecisionWait(Duration waitMax, Runnable onTimeout) {
    this.waitMax = waitMax;
    this.onTimeout = onTimeout;
  }

  /**
   * Runs {@code job} on this thread once {@code isUndecided} is false, or skips it.
   *
   * @param schedule set if a scheduler calls. With virtual threads it starts each run on a new
   *     thread, so runs are skipped while one is delayed; otherwise all would start at once.
   */
  public void runWhenDecided(@Nullable Schedule schedule, BooleanSupplier isUndecided, Job job)
      throws Throwable {
    boolean isDelayed = schedule != null && isUndecided.getAsBoolean();
    if (schedule != null && (isDelayed ? !delayed.add(schedule) : delayed.contains(schedule))) {
      return;
    }
    try {
      if (await(isUndecided)) {
        job.run();
      }
    } finally {
      if (isDelayed) {
        delayed.remove(schedule);
      }
    }
  }

  /** Returns false after the timeout or an interrupt. */
  boolean await(BooleanSupplier isUndecided) {
    while (true) {
      CountDownLatch change = nextChange();
      if (!isUndecided.getAsBoolean()) {
        return true;
      }
      long remaining;
      synchronized (this) {
        if (change != changed) {
          continue; // A deadline that started after a decision would shorten the next wait.
        }
        if (hasTimedOut) {
          return false;
        }
        if (deadline == null) {
          deadline = System.nanoTime() + waitMax.toNanos();
        }
        remaining = deadline - System.nanoTime();
        hasTimedOut = remaining <= 0;
      }
      if (remaining <= 0) {
        onTimeout.run();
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

  private synchronized CountDownLatch nextChange() {
    return changed;
  }

  /** Makes the waiting runs check their condition again. */
  public synchronized void wake() {
    changed.countDown();
    changed = new CountDownLatch(1);
  }

  /** As {@link #wake}, and restarts the timeout. */
  public synchronized void onDecided() {
    deadline = null;
    hasTimedOut = false;
    wake();
  }
}
