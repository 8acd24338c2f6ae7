package io.replistore.api.error;

import io.replistore.api.coordination.LossReason;
import io.replistore.api.internal.MessageText;

/**
 * The lock, leadership or claim that was used is no longer held, or the session of the call has
 * ended; a call that held nothing yet throws {@link SessionLostException}. Nothing was changed, and
 * nothing is held. With the default session the call can be retried, because the store opens a new
 * default session. With your own session, open a new one first.
 */
public sealed class HoldLostException extends UnavailableException permits SessionLostException {
  private static final long serialVersionUID = 1L;

  private final LossReason reason;

  /** Reports a loss for the given {@code reason}. */
  public HoldLostException(LossReason reason) {
    this("no longer held, so nothing was changed: " + explain(reason), reason);
  }

  /**
   * Reports the loss of a hold, and what to do about it.
   *
   * @param hold what was held, such as {@code the leadership of election "reports"}
   */
  public HoldLostException(LossReason reason, String hold, String remedy) {
    this(
        hold + " is no longer held, so nothing was changed: " + explain(reason) + "; " + remedy,
        reason);
  }

  /** Reports that this instance does not lead {@code election}, with {@link LossReason#DELETED}. */
  public static HoldLostException notLeading(String election, String remedy) {
    return new HoldLostException(
        "this instance does not lead election "
            + MessageText.quoted(election)
            + ", so nothing was changed; "
            + remedy,
        LossReason.DELETED);
  }

  HoldLostException(String message, LossReason reason) {
    super(message);
    this.reason = reason;
  }

  /** Returns the reason for the loss. */
  public LossReason reason() {
    return reason;
  }

  static String explain(LossReason reason) {
    String cause =
        switch (reason) {
          case EXPIRED -> "the session's lease expired or was revoked";
          case UNCONFIRMED -> "the session could not be renewed within its TTL";
          case CLOSED -> "the application released it or closed the session";
          case STORE_CLOSED -> "the store was closed";
          case DELETED -> "its key was deleted, or its lease has ended";
        };
    return reason + " (" + cause + ")";
  }
}
