package io.replistore.raft.internal.io.transport;

/**
 * Receives the events of one connection. Called by one thread at a time, which must not be blocked.
 */
public interface ConnectionListener {
  /** The connection is open, and both sides have verified each other's identity. */
  void onOpen(Connection connection);

  /** The other side has sent a frame. */
  void onFrame(Frame frame);

  /** The connection was closed, or could not be opened. This is the last call. */
  void onClosed(String reason);

  /** The other side has rejected the handshake; {@link #onConnectFailed} follows. */
  default void onRejected(HandshakeRejection rejection) {}

  /** Replaces {@link #onClosed} if an outgoing connection could not be opened. */
  default void onConnectFailed(ConnectFailure failure, String reason) {
    onClosed(reason);
  }
}
