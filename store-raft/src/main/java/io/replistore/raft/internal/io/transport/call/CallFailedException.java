package io.replistore.raft.internal.io.transport.call;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A call to another member got no response. */
public final class CallFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final Reason reason;
  private final @Nullable CallRejection rejection;

  /** Why there is no response, and whether the request may have been executed. */
  public enum Reason {
    /** The request was not sent, or was rejected unread. It was definitely not executed. */
    NOT_SENT,
    /** Too many requests to that member are pending, so this one was not sent. */
    OVERLOADED,
    /** The request was sent, but then the connection broke. It may have been executed. */
    LOST,
    /** The call timed out. The request may have been executed. */
    TIMED_OUT
  }

  CallFailedException(Reason reason, String message) {
    super(message);
    this.reason = reason;
    rejection = null;
  }

  CallFailedException(CallRejection rejection) {
    super("rejected by the other member: " + rejection.text());
    reason = Reason.NOT_SENT;
    this.rejection = rejection;
  }

  /** Whether the other member responded with {@code expected}. */
  public boolean isRejection(CallRejection expected) {
    return rejection != null && expected.text().equals(rejection.text());
  }

  public Reason reason() {
    return reason;
  }

  /** Whether the request was definitely not executed. */
  public boolean isUnsent() {
    return reason == Reason.NOT_SENT || reason == Reason.OVERLOADED;
  }
}
