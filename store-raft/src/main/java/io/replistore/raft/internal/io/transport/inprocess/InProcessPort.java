package io.replistore.raft.internal.io.transport.inprocess;

import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;

/** One member's endpoint in an in-process network. */
final class InProcessPort implements NetworkPort {
  private final InProcessNetwork network;
  private final LocalMember local;
  private final Network.Acceptor acceptor;
  private volatile boolean closed;

  InProcessPort(InProcessNetwork network, LocalMember local, Network.Acceptor acceptor) {
    this.network = network;
    this.local = local;
    this.acceptor = acceptor;
  }

  LocalMember local() {
    return local;
  }

  ConnectionListener accept(String from) {
    return acceptor.accept(from);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void connect(RemoteMember to, ConnectionListener listener) {
    if (!closed) {
      network.connect(this, to, listener);
    }
  }

  @Override
  public void close() {
    closed = true;
    network.close(this);
  }
}
