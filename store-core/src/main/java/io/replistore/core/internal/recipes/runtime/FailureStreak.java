package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.time.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The one rule for an owner whose work fails, such as a leader or the owner of a partition. A few
 * failures can be chance. After {@link #FAILURES_MAX} in a row the owner keeps failing: health
 * shows that, and the owner lets other instances try, for a time that doubles. Not thread-safe.
 */
public final class FailureStreak {
  /** Moving work interrupts other instances, so the owner first retries. */
  public static final int FAILURES_MAX = 3;

  /** The longest time between two trials of an owner that keeps failing. */
  public static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  /** Shorter for a queue worker, because good items wait for its next probe. */
  private static final Duration PROBE_PAUSE_MAX = Duration.ofSeconds(10);

  private static final int CAUSE_CHARS_MAX = 200;

  private int count;
  private String cause = "";

  /** The times between the trials of a leader worker, or of the owner of a partition. */
  public static Backoff trials() {
    return new Backoff(Duration.ofSeconds(2), PAUSE_MAX);
  }

  /**
   * The times between the hand-overs of a job that fails everywhere. They are longer if the job
   * {@code sharesItsElection}, because each hand-over then interrupts other work.
   */
  public static Backoff handOvers(boolean sharesItsElection) {
    return sharesItsElection
        ? new Backoff(Duration.ofMinutes(30), Duration.ofDays(1))
        : new Backoff(PAUSE_MAX, Duration.ofMinutes(15));
  }

  /** The times between the probes of a queue worker, within the backoff of its items. */
  public static Backoff probes(Duration backoffMin, Duration backoffMax) {
    Duration max = Collections.min(List.of(backoffMax, PROBE_PAUSE_MAX));
    return new Backoff(Collections.min(List.of(backoffMin, max)), max);
  }

  public void onFailure(Throwable failure) {
    count = Math.min(count + 1, FAILURES_MAX);
    cause = MessageText.line(StoreException.describe(failure), CAUSE_CHARS_MAX);
  }

  /** The work has succeeded, or has moved to another instance. */
  public void reset() {
    count = 0;
  }

  public boolean keepsFailing() {
    return count == FAILURES_MAX;
  }

  /** Describes the last failure in one line. */
  public String cause() {
    return cause;
  }
}
