package io.replistore.api.error;

/**
 * The result of a change is not a valid configuration; the cause is what the reader threw, in the
 * form of {@link io.replistore.api.config.ConfigRejection#cause}. The change was not made.
 */
public final class ConfigRejectedException extends RequestException {
  private static final long serialVersionUID = 1L;

  /** Reports that the reader rejected the configuration by throwing {@code cause}. */
  public ConfigRejectedException(Throwable cause) {
    this("the configuration", cause);
  }

  /**
   * Reports that the reader rejected {@code subject} by throwing {@code cause}.
   *
   * @param subject a description for the message, such as {@code the configuration under /flags/}
   * @since 0.5.0
   */
  public ConfigRejectedException(String subject, Throwable cause) {
    super(subject + " is not valid: " + reason(cause), cause);
  }

  private static String reason(Throwable cause) {
    String message = cause.getMessage();
    return message == null ? FailureText.of(cause) : message;
  }
}
