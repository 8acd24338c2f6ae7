package io.replistore.api.kv;

import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * Options for a delete.
 *
 * <pre>{@code
 * store.kv().delete(KeyRange.prefix("/jobs/"), o -> o.withPrevious());
 * }</pre>
 *
 * @param previous whether to return the entries that were deleted
 * @param timeout the request timeout; empty for the store's default
 */
public record DeleteOptions(boolean previous, Optional<Duration> timeout) {
  /**
   * Validates the options.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public DeleteOptions {
    Timeouts.check(timeout);
  }

  /**
   * By default, a delete does not return the deleted entries, and uses the store's request timeout.
   */
  public static final DeleteOptions DEFAULT = new DeleteOptions(false, Optional.empty());

  /** Makes the delete return the entries that were deleted. */
  public DeleteOptions withPrevious() {
    return new DeleteOptions(true, timeout);
  }

  /**
   * Sets the timeout of this request.
   *
   * @throws InvalidDurationException if {@code timeout} is not positive, or longer than a day
   */
  public DeleteOptions timeout(Duration timeout) {
    return new DeleteOptions(previous, Optional.of(timeout));
  }
}
