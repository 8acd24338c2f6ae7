package io.replistore.core.internal.common.time;

import java.time.Duration;

/** Lower bounds for the ages of revisions. Thread-safe. */
public interface Ages {
  /** Records that {@code revision} is committed. */
  void record(long revision);

  /**
   * The newest revision that is known to be at least {@code age} old, or 0. May block on a client.
   */
  long newestOlderThan(Duration age);

  /**
   * A lower bound of the time since {@code revision} was committed; zero if unknown. May block on a
   * client.
   */
  Duration ageOf(long revision);
}
