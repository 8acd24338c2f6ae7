package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.tcp.Destinations.Destination;

/**
 * One attempt to connect, which reports its failure to {@code listener}.
 *
 * <p>Only success counts at a fallback address. If the name is permanently gone, that IP address
 * may drop packets or belong to another process, and neither shows that the member is running.
 */
record DialAttempt(TcpPort port, Destination destination, ConnectionListener listener) {
  void onRejected(HandshakeRejection rejection) {
    if (!port.isClosed() && !destination.isFallback()) {
      listener.onRejected(rejection);
    }
  }

  void fail(Throwable cause) {
    fail(Causes.classify(cause), Causes.describe(cause));
  }

  void fail(ConnectFailure failure, String reason) {
    if (port.isClosed()) {
      return;
    }
    if (destination.isFallback()) {
      listener.onConnectFailed(
          ConnectFailure.NOT_RUNNING,
          "the host cannot be resolved, and its last IP address failed (" + reason + ")");
    } else {
      listener.onConnectFailed(failure, reason);
    }
  }
}
