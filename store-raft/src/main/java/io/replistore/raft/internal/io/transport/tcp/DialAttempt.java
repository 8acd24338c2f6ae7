package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.core.internal.common.util.Resolver.Status;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.RemoteMember;

/**
 * One attempt to connect, which reports its failure to {@code listener}.
 *
 * <p>Only success counts at an address that is not current. If the name is permanently gone, that
 * IP address may drop packets or belong to another process, and neither shows that the member is
 * running.
 */
record DialAttempt(TcpPort port, RemoteMember member, Status status, ConnectionListener listener) {
  void onRejected(HandshakeRejection rejection) {
    if (!port.isClosed() && status == Status.CURRENT) {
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
    String atLast = ", and its last IP address failed (" + reason + ")";
    switch (status) {
      case CURRENT -> listener.onConnectFailed(failure, reason);
      case UNCONFIRMED ->
          listener.onConnectFailed(
              ConnectFailure.INCONCLUSIVE, "the host is still being resolved" + atLast);
      case UNRESOLVABLE ->
          listener.onConnectFailed(
              ConnectFailure.NOT_RUNNING, "the host cannot be resolved" + atLast);
    }
  }
}
