package io.replistore.raft.internal.io.transport;

import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;

/** Connects members. Implementations carry frames over TCP, or within this process for tests. */
public interface Network {
  /**
   * Opens the port of one member, so that others can connect to it.
   *
   * @throws AddressInUseException if its address is in use
   * @throws InvalidConfigException if its address cannot be used
   */
  NetworkPort open(LocalMember local, Acceptor acceptor);

  /** The traffic so far; zero if it is not counted. */
  default PeerTraffic traffic() {
    return PeerTraffic.NONE;
  }

  /** Accepts incoming connections. */
  @FunctionalInterface
  interface Acceptor {
    /** Returns the listener for a connection from the member with the name {@code from}. */
    ConnectionListener accept(String from);
  }
}
