package io.replistore.api.error;

/**
 * Every attempt conflicted with a concurrent write to the keys that the call depends on, and no
 * retries are left. Nothing was applied, so the call is safe to retry. If this happens often, too
 * many clients contend for the same keys.
 */
public final class ConflictException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final int attempts;

  /** Reports that all {@code attempts} conflicted. */
  public ConflictException(int attempts) {
    this(attempts, "a concurrent write");
  }

  /**
   * Reports that all {@code attempts} to write {@code subject} conflicted.
   *
   * @param subject a description for the message, such as {@code the configuration under /flags/}
   */
  public ConflictException(String subject, int attempts) {
    this(attempts, "a concurrent write to " + subject);
  }

  private ConflictException(int attempts, String write) {
    super(
        "every attempt conflicted with "
            + write
            + "; nothing was changed; safe to retry;"
            + " attempts: "
            + attempts);
    this.attempts = attempts;
  }

  /** Returns the number of attempts. */
  public int attempts() {
    return attempts;
  }
}
