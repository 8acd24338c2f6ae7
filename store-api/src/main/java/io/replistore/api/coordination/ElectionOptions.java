package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;

/**
 * Options for a candidate of an {@link Election}.
 *
 * <pre>{@code
 * election.join("node-a", listener, o -> o.handOverTimeout(Duration.ofMinutes(2)));
 * }</pre>
 *
 * @param handOverTimeout how long a leader that resigns or withdraws keeps the leadership while its
 *     handler or {@link CandidateListener#onRevoked} finishes. Afterwards its guard is false, and
 *     the next leader starts. With zero there is no hand-over: the leadership is released first.
 *     The option of the departing leader applies, and a lost session has no hand-over
 */
public record ElectionOptions(Duration handOverTimeout) {
  /** A hand-over timeout of 30 seconds. */
  public static final ElectionOptions DEFAULT = new ElectionOptions(Duration.ofSeconds(30));

  /**
   * Checks the timeout.
   *
   * @throws InvalidArgumentException if the timeout is negative or more than 24 hours
   */
  public ElectionOptions {
    if (handOverTimeout.isNegative() || handOverTimeout.compareTo(Duration.ofHours(24)) > 0) {
      throw InvalidArgumentException.ofDuration(
          "handOverTimeout", handOverTimeout, "must be from 0 to 24 hours");
    }
  }

  /** Sets the hand-over timeout. */
  public ElectionOptions handOverTimeout(Duration timeout) {
    return new ElectionOptions(timeout);
  }
}
