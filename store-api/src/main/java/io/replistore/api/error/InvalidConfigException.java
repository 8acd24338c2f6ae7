package io.replistore.api.error;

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
    super(option + " " + reason + ": " + value);
    this.option = option;
    this.value = value;
    this.reason = reason;
  }

  /** The name of the invalid option. */
  public String option() {
    return option;
  }

  /** The value that was given. */
  public String value() {
    return value;
  }

  /** Why the value is invalid. */
  public String reason() {
    return reason;
  }
}
