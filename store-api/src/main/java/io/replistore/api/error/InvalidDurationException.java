package io.replistore.api.error;

import io.replistore.api.internal.MessageText;
import java.time.Duration;

/** A duration is not positive, or is longer than allowed. */
public final class InvalidDurationException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final Duration actual;
  private final Duration maximum;

  /** Reports that the duration called {@code name} is not in (0, {@code maximum}]. */
  public InvalidDurationException(String name, Duration actual, Duration maximum) {
    super(
        name
            + " must be positive and at most "
            + MessageText.duration(maximum)
            + ": "
            + MessageText.duration(actual));
    this.name = name;
    this.actual = actual;
    this.maximum = maximum;
  }

  /** Returns the name of the parameter or option. */
  public String name() {
    return name;
  }

  /** Returns the duration that was given. */
  public Duration actual() {
    return actual;
  }

  /** Returns the maximum allowed duration. */
  public Duration maximum() {
    return maximum;
  }
}
