package io.replistore.api.error;

import io.replistore.api.internal.MessageText;

/** The semaphore is in use with another number of permits. */
public final class PermitsMismatchException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String requested;
  private final String stored;

  /**
   * Reports that {@code subject} has another number of permits than the caller specified.
   *
   * @param subject a description for the message, such as {@code semaphore "exports"}
   */
  public PermitsMismatchException(String subject, String requested, String stored) {
    super(
        subject
            + " has "
            + MessageText.line(stored)
            + " permits, not "
            + requested
            + "; use the same number everywhere");
    this.requested = requested;
    this.stored = stored;
  }

  /** Returns the number that the caller gave. */
  public String requested() {
    return requested;
  }

  /** Returns the value in the store: a number, unless something else has written to the key. */
  public String stored() {
    return stored;
  }
}
