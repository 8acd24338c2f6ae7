package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;

/**
 * Options for a participant of a {@link PartitionGroup}.
 *
 * @param handOverTimeout how long a revoked partition stays held while its listener finishes.
 *     Afterwards its guard is false, and the next owner starts
 * @since 0.4.0
 */
public record PartitionOptions(Duration handOverTimeout) {
  /** A hand-over timeout of 30 seconds. */
  public static final PartitionOptions DEFAULT = new PartitionOptions(Duration.ofSeconds(30));

  /**
   * Checks the timeout.
   *
   * @throws InvalidArgumentException unless it is positive and at most 24 hours
   */
  public PartitionOptions {
    if (handOverTimeout.compareTo(Duration.ZERO) <= 0
        || handOverTimeout.compareTo(Duration.ofHours(24)) > 0) {
      throw new InvalidArgumentException(
          "handOverTimeout", handOverTimeout.toString(), "must be positive and at most 24 hours");
    }
  }

  /** Sets the hand-over timeout. */
  public PartitionOptions handOverTimeout(Duration timeout) {
    return new PartitionOptions(timeout);
  }
}
