package io.replistore.api.error;

/** A condition of a write, such as the guard of a lock, does not hold. Nothing was changed. */
public final class GuardFailedException extends RequestException {
  private static final long serialVersionUID = 1L;

  /**
   * Reports a failed condition of a write to {@code subject}.
   *
   * @param subject a description for the message, such as {@code the configuration under /flags/}
   */
  public GuardFailedException(String subject) {
    super("a condition of the write to " + subject + " does not hold; nothing was changed");
  }

  /**
   * Reports a failed condition, and what to do about it.
   *
   * @param reason what differs from the caller's expectation
   */
  public GuardFailedException(String reason, String remedy) {
    super(reason + "; nothing was changed; " + remedy);
  }
}
