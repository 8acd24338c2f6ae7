package io.replistore.raft.internal.io.transport.call;

import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.Reasons;
import io.replistore.raft.internal.io.transport.call.CallFailedException.Reason;

/** A call that is waiting for its response. It does not keep the request, which may be large. */
final class PendingCall {
  private long deadlineNanos;
  private final CallListener listener;

  /** Where its request ends among all requests of the connection, which guards this. */
  long endOffset;

  PendingCall(long deadlineNanos, CallListener listener) {
    this.deadlineNanos = deadlineNanos;
    this.listener = listener;
  }

  /** Whether the call has timed out. Not thread-safe. */
  boolean isExpired(long nanos) {
    if (deadlineNanos - nanos <= 0) {
      deadlineNanos = nanos + listener.moreTime().toNanos();
    }
    return deadlineNanos - nanos <= 0;
  }

  void end(Frame response) {
    if (response.kind() == Frame.Kind.RESPONSE) {
      listener.onResponse(response.type(), response.body());
    } else {
      listener.onFailure(
          new CallFailedException(new CallRejection(Reasons.decode(response.body()))));
    }
  }

  void fail(Reason reason, String message) {
    listener.onFailure(new CallFailedException(reason, message));
  }
}
