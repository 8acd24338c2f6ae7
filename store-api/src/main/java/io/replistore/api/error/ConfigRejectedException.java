package io.replistore.api.error;

import java.util.function.UnaryOperator;

/**
 * The result of a change is not a valid configuration; the cause is what the reader threw (an
 * {@link Error} or a checked exception is the cause of the cause), masked like {@link
 * io.replistore.api.config.ConfigRejection#cause}. The change was not made.
 */
public final class ConfigRejectedException extends RequestException {
  private static final long serialVersionUID = 1L;

  /**
   * Reports that the reader rejected {@code subject} by throwing {@code cause}.
   *
   * @param subject a description for the message, such as {@code the configuration under /flags/}
   */
  public ConfigRejectedException(String subject, Throwable cause) {
    this(subject, cause, UnaryOperator.identity());
  }

  /** Reports a rejection whose reason may quote a secret, which {@code mask} removes. */
  public static ConfigRejectedException masked(
      String subject, Throwable cause, UnaryOperator<String> mask) {
    return new ConfigRejectedException(subject, cause, mask);
  }

  private ConfigRejectedException(String subject, Throwable cause, UnaryOperator<String> mask) {
    super(subject + " is not valid: " + mask.apply(reason(cause)), cause);
  }

  private static String reason(Throwable cause) {
    String message = cause.getMessage();
    return message == null ? FailureText.of(cause) : message;
  }
}
