package io.replistore.core.internal.common.util;

/**
 * A scheduled task that mostly confirms that nothing has changed, such as a renewal or a poll, and
 * then schedules its next run. While only such tasks are due, a {@code ManualTicker} omits all
 * their runs but the last. Any other ticker treats it as an ordinary task.
 */
public interface Upkeep extends Runnable {
  /** The result of {@link #idleUntilNanos} if the next run is needed. */
  long BUSY = Long.MIN_VALUE;

  /** The time between two runs. Zero if a late run makes up for the omitted ones. */
  long intervalNanos();

  /**
   * Until when, by the ticker, its runs affect neither the application nor another task, provided
   * that only upkeep runs. Must not change anything.
   */
  long idleUntilNanos();

  /** The time at which it must run although it is idle. Only for a task without an interval. */
  default long latestRunNanos() {
    return Long.MAX_VALUE;
  }

  /**
   * Its runs up to the one at {@code lastNanos} are omitted. Called before the time moves there,
   * with the ticker's lock held.
   */
  default void onOmitted(long lastNanos) {}
}
