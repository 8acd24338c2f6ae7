package io.replistore.raft.internal.io.transport.call;

import java.time.Duration;

/**
 * Receives the result of a call. Exactly one of {@link #onResponse} and {@link #onFailure} is
 * called, exactly once. No method may block.
 */
public interface CallListener {
  void onResponse(int type, byte[] body);

  /**
   * Called when the call times out. A listener that knows the peer is making progress can return an
   * extension; otherwise the call fails.
   */
  default Duration moreTime() {
    return Duration.ZERO;
  }

  /** Called if there is no response. */
  void onFailure(CallFailedException failure);
}
