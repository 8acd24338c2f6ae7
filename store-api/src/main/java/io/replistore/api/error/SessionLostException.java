package io.replistore.api.error;

import io.replistore.api.coordination.LossReason;

/**
 * The session of a call ended before the call acquired what it requested or waited for. Nothing was
 * held, so no work is in doubt. With {@link LossReason#DELETED}, the key that represented the
 * waiting call is gone: its lease expired or was revoked, or the key was deleted.
 */
public final class SessionLostException extends HoldLostException {
  private static final long serialVersionUID = 1L;

  /** Reports that the session ended for the given {@code reason}. */
  public SessionLostException(LossReason reason) {
    super("nothing was acquired" + causeAndRemedy(reason), reason);
  }

  /**
   * Reports that the session ended during the wait for a recipe.
   *
   * @param recipe such as {@code lock "orders"}
   */
  public SessionLostException(LossReason reason, String recipe) {
    super(recipe + " was not acquired" + causeAndRemedy(reason), reason);
  }

  private static String causeAndRemedy(LossReason reason) {
    return ", because the session has ended: "
        + explain(reason)
        + "; retry, with a new session if you opened this one";
  }
}
