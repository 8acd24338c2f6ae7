package io.replistore.api.error;

import io.replistore.api.internal.KeyText;
import io.replistore.api.internal.MessageText;
import java.time.Duration;

/** A configuration option has an invalid value. Nothing was opened or changed. */
public final class InvalidConfigException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String option;
  private final String value;
  private final String reason;

  /**
   * Reports that {@code option} cannot have this {@code value}; {@code reason} is a constant text.
   */
  public InvalidConfigException(String option, String value, String reason) {
    this(option, value, value, reason);
  }

  /** Reports an invalid duration. {@link #value} returns it in ISO-8601 format. */
  public static InvalidConfigException ofDuration(String option, Duration value, String reason) {
    return new InvalidConfigException(
        option, value.toString(), MessageText.duration(value), reason);
  }

  private InvalidConfigException(String option, String value, String shown, String reason) {
    super(
        option
            + " "
            + reason
            + ("".equals(shown) ? "" : ": " + KeyText.hide(String.valueOf(shown))));
    this.option = option;
    this.value = KeyText.isIn(String.valueOf(value)) ? KeyText.hide(value) : value;
    this.reason = reason;
  }

  /** Returns the name of the invalid option. */
  public String option() {
    return option;
  }

  /** Returns the value that was given, or a mask if it may be a secret. */
  public String value() {
    return value;
  }

  /** Returns why the value is invalid. */
  public String reason() {
    return reason;
  }
}
