package io.replistore.api.error;

import io.replistore.api.coordination.LossReason;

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
    this("no longer held, so nothing was changed: " + reason, reason);
  }

  HoldLostException(String message, LossReason reason) {
    super(message);
    this.reason = reason;
  }

  /** The reason for the loss. */
  public LossReason reason() {
    return reason;
  }
}
