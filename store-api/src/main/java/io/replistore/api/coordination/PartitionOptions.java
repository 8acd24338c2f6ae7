package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options for a participant of a {@link PartitionGroup}.
 *
 * @param handOverTimeout how long a revoked partition stays held while its listener finishes.
 *     Afterwards its guard is false, and the next owner starts
 * @param identity see {@link #identity(String)}; null for none
 */
public record PartitionOptions(Duration handOverTimeout, @Nullable String identity) {
  /** A hand-over timeout of 30 seconds, and no identity. */
  public static final PartitionOptions DEFAULT = new PartitionOptions(Duration.ofSeconds(30), null);

  /**
   * Checks the options.
   *
   * @throws InvalidArgumentException unless the timeout is positive and at most 24 hours, or if the
   *     identity is empty
   */
  public PartitionOptions {
    if (handOverTimeout.compareTo(Duration.ZERO) <= 0
        || handOverTimeout.compareTo(Duration.ofHours(24)) > 0) {
      throw InvalidArgumentException.ofDuration(
          "handOverTimeout", handOverTimeout, "must be positive and at most 24 hours");
    }
    if (identity != null && identity.isEmpty()) {
      throw new InvalidArgumentException("identity", "\"\"", "must not be empty");
    }
  }

  /** Sets the hand-over timeout. */
  public PartitionOptions handOverTimeout(Duration timeout) {
    return new PartitionOptions(timeout, identity);
  }

  /**
   * Sets a name that is unique in the group and survives a restart, such as that of a pod. The
   * participant replaces earlier ones with that identity, so an instance in a crash loop has one
   * share instead of one per restart. Their partitions still move only when their sessions end.
   *
   * <p>If the earlier participant is alive, it hands its partitions over, logs a warning, and joins
   * again with a share of its own.
   */
  public PartitionOptions identity(String name) {
    return new PartitionOptions(handOverTimeout, Objects.requireNonNull(name, "identity"));
  }
}
