package io.replistore.core.internal.recipes.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of the application's handler. The call is interrupted at most once, and abandoned if it
 * has not returned a grace time later. No interrupt reaches its thread after the call has ended.
 */
public final class InterruptibleCall {
  /** A manual clock can pass a timeout in no time, so a handler also gets this much real time. */
  private static final Duration REAL_TIME_MIN = Duration.ofSeconds(2);

  private final CountDownLatch returned = new CountDownLatch(1);
  private final BiFunction<Duration, Runnable, Ticker.Timer> timers;
  private final Duration grace;
  private final Consumer<String> onAbandoned;

  /** Set while the handler runs. */
  @GuardedBy("this")
  private @Nullable Thread thread;

  @GuardedBy("this")
  private @Nullable String interruption;

  @GuardedBy("this")
  private boolean hasEnded;

  @GuardedBy("this")
  private boolean isAbandoned;

  @GuardedBy("this")
  private Ticker.@Nullable Timer abandonment;

  /**
   * How a call has ended.
   *
   * @param interruption why it was interrupted; null if it was not
   */
  public record End(@Nullable String interruption, boolean wasAbandoned) {}

  /**
   * A call that has not begun.
   *
   * @param timers schedules a task, without blocking
   * @param onAbandoned takes the reason of the interrupt; called at most once, without a lock
   */
  public InterruptibleCall(
      BiFunction<Duration, Runnable, Ticker.Timer> timers,
      Duration grace,
      Consumer<String> onAbandoned) {
    this.timers = timers;
    this.grace = grace;
    this.onAbandoned = onAbandoned;
  }

  /**
   * Begins the call on this thread, which must {@link #end} it. Returns false if the call was
   * interrupted before, so that the handler must not run.
   */
  public synchronized boolean begin() {
    thread = interruption == null ? Thread.currentThread() : null;
    return thread != null;
  }

  /**
   * Interrupts the call, and keeps waiting for it. Returns whether this was the first interrupt.
   */
  public synchronized boolean interrupt(String reason) {
    if (hasEnded || interruption != null) {
      return false;
    }
    interruption = reason;
    repeatInterrupt();
    return true;
  }

  /** As {@link #interrupt}, and abandons the call after the grace time. */
  public synchronized boolean evict(String reason) {
    if (thread != null && abandonment == null) {
      abandonment = unlessEndedWithin(grace, this::abandon);
    }
    return interrupt(reason);
  }

  /** Runs {@code task} if the call has not ended after {@code timeout}. */
  public Ticker.Timer unlessEndedWithin(Duration timeout, Runnable task) {
    Deadline realTimeout = Deadline.inRealTime(Collections.min(List.of(timeout, REAL_TIME_MIN)));
    return timers.apply(
        timeout,
        () -> {
          try {
            // Only with a manual clock is any time left.
            if (returned.await(realTimeout.leftNanos(), TimeUnit.NANOSECONDS)) {
              return;
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          task.run();
        });
  }

  /** For a nested call that has cleared the interrupt of their common thread. */
  public synchronized void repeatInterrupt() {
    if (thread != null && interruption != null) {
      thread.interrupt();
    }
  }

  /** Stops waiting for a handler that was interrupted and still runs. */
  public void abandon() {
    String reason;
    synchronized (this) {
      reason = interruption;
      if (thread == null || reason == null || isAbandoned) {
        return;
      }
      isAbandoned = true;
      cancelAbandonment();
    }
    onAbandoned.accept(reason);
  }

  public synchronized boolean isRunning() {
    return thread != null;
  }

  public synchronized boolean isInterrupted() {
    return interruption != null;
  }

  /** Ends the call on its thread, and clears the interrupt that was meant for it. */
  public synchronized End end() {
    if (thread != null && interruption != null) {
      Thread.interrupted();
    }
    thread = null;
    hasEnded = true;
    returned.countDown();
    cancelAbandonment();
    return new End(interruption, isAbandoned);
  }

  @GuardedBy("this")
  private void cancelAbandonment() {
    if (abandonment != null) {
      abandonment.cancel();
    }
  }
}
