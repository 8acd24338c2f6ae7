package io.replistore.core.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The clock and the timer of a store. Any thread may call it at any time, even inside a scheduled
 * task, and an implementation must support that.
 *
 * <pre>{@code
 * ManualTicker ticker = new ManualTicker();
 * ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
 * }</pre>
 */
public interface Ticker {
  /**
   * The current time in nanoseconds. It is monotonic, and only differences between two calls are
   * meaningful.
   */
  long nanos();

  /**
   * The wall clock time in milliseconds since 1970, for comparisons between processes. It may move
   * backwards, and may differ between machines. By default it is derived from {@link #nanos}, for
   * clocks without a time of day.
   */
  default long epochMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos());
  }

  /**
   * Runs {@code task} once after {@code delay}, but never during this call. Tasks run one at a
   * time, in the order in which they become due; tasks with the same time run in the order in which
   * they were scheduled. They must be short and must not block. Exceptions are logged.
   *
   * @param delay a negative delay counts as zero, and one of more than 146 years means "never"
   */
  Timer schedule(Duration delay, Runnable task);

  /** A handle for a scheduled task. */
  @FunctionalInterface
  interface Timer {
    /** Cancels the task if it has not started. Does not wait for a running task. */
    void cancel();
  }
}
