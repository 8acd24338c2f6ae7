package io.replistore.api.error;

/**
 * Every attempt conflicted with a concurrent write to the key of a counter, latch or sequence, and
 * no retries are left. The write was not applied, so the call is safe to retry. If this happens
 * often, the update rate exceeds what a single key can sustain.
 */
public final class ContendedException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final int attempts;

  /**
   * Reports that all {@code attempts} to write {@code subject} conflicted.
   *
   * @param subject a description for the message, such as {@code counter "visits"}
   */
  public ContendedException(String subject, int attempts) {
    super(
        "every attempt conflicted with a concurrent write to "
            + subject
            + "; nothing was changed;"
            + " safe to retry; attempts: "
            + attempts);
    this.attempts = attempts;
  }

  /** Returns the number of attempts. */
  public int attempts() {
    return attempts;
  }
}
