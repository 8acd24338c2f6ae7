package io.replistore.core.internal.common.threads;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the current call of a thread. The thread only counts its calls, and a monitor derives
 * durations by sampling, because reading the clock twice per call would cost more than most calls.
 */
final class ThreadActivity {
  /** Odd during a call. Written only by the thread, and always after {@link #caller}. */
  private final AtomicLong steps = new AtomicLong();

  private @Nullable Object caller;

  /** Counts the tasks that the calls belong to. */
  private final AtomicLong tasks = new AtomicLong();

  // Written by the monitor, one thread at a time.
  private long seenSteps;
  private long seenNanos;
  private long reportNanos;
  private long lastedNanos;
  private long seenTasks;
  private long taskSeenNanos;

  void beginTask(Object task) {
    tasks.lazySet(tasks.getPlain() + 1);
    begin(task);
  }

  void begin(Object next) {
    caller = next;
    steps.lazySet((steps.getPlain() | 1) + 2);
  }

  void end() {
    caller = null;
    steps.lazySet((steps.getPlain() | 1) + 1);
  }

  /** Whether a call is in progress. */
  boolean isBusy() {
    return (steps.get() & 1) == 1;
  }

  /**
   * Takes a sample and returns the known duration of the current call; zero if there is none.
   *
   * @param reportNanosMin the duration at which a call is first reported
   */
  long check(long now, long reportNanosMin) {
    long current = steps.get();
    if (current != seenSteps) {
      seenSteps = current;
      seenNanos = now;
      reportNanos = reportNanosMin;
    }
    long task = tasks.get();
    if (task != seenTasks) {
      seenTasks = task;
      taskSeenNanos = now;
    }
    lastedNanos = (current & 1) == 1 ? now - seenNanos : 0;
    return lastedNanos;
  }

  /**
   * The known duration of the current task, across all its calls, as of the sample at {@code now}.
   */
  long taskNanos(long now) {
    return now - taskSeenNanos;
  }

  /** The result of the last sample. */
  long lastedNanos() {
    return lastedNanos;
  }

  /**
   * Whether a call that has lasted {@code nanos} is due for a report: first at the configured
   * threshold, then each time the duration doubles.
   */
  boolean takeReport(long nanos) {
    // A new thread has no threshold until its first call is sampled.
    if (nanos == 0 || nanos < reportNanos) {
      return false;
    }
    reportNanos = 2 * nanos;
    return true;
  }

  /** The owner of the call, if it is still the call that was last sampled. */
  @Nullable Object caller() {
    Object current = steps.get() == seenSteps ? caller : null;
    return steps.get() == seenSteps ? current : null;
  }
}
