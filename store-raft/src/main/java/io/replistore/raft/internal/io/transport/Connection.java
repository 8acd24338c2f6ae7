package io.replistore.raft.internal.io.transport;

/** A connection between two members. No call blocks, and none calls the listener directly. */
public interface Connection {
  /**
   * Sends a frame after all earlier ones.
   *
   * @return false if it was rejected because too much is queued or the connection is closed
   */
  boolean send(Frame frame);

  /**
   * A counter that changes whenever the peer has sent bytes, or accepted bytes that were blocked. A
   * large frame on a slow network thus counts as a sign of life while it is being transferred.
   */
  default long movedBytes() {
    return 0;
  }

  /** Starts or stops reading frames. Not reading eventually applies backpressure to the peer. */
  void setReading(boolean reading);

  /** Closes the connection. The listener is notified. */
  void close(String reason);
}
