package io.replistore.api.internal;

/**
 * Why a configuration view rejects an operator's change. Only for Replistore's own modules: it may
 * change in any release.
 */
public final class InvalidChange extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String revealed;

  /** The {@code message} masks the values, and {@code revealed} does not. */
  public InvalidChange(String message, Throwable cause, String revealed) {
    super(message, cause);
    this.revealed = revealed;
  }

  /** What the reader threw, for an operator who may see the values. */
  public String revealed() {
    return revealed;
  }
}
