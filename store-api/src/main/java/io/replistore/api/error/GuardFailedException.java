package io.replistore.api.error;

/** A condition of a write, such as the guard of a lock, does not hold. Nothing was changed. */
public final class GuardFailedException extends RequestException {
  private static final long serialVersionUID = 1L;

  /** Reports a failed condition. */
  public GuardFailedException() {
    super("a condition of the write does not hold; nothing was changed");
  }
}
