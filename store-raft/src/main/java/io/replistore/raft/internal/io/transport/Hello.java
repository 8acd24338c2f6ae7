package io.replistore.raft.internal.io.transport;

import java.util.Optional;

/**
 * The handshake message of the connecting side.
 *
 * @param cluster its cluster name; empty to query the peer's
 * @param from its name
 * @param to the name of the member that it wants to reach; empty if any member of the cluster will
 *     do
 */
public record Hello(String cluster, String from, String to) {
  public static Hello of(LocalMember local, RemoteMember remote) {
    return new Hello(local.cluster(), local.name(), remote.name());
  }

  /** Why {@code local} rejects the sender; empty if it accepts it. */
  public Optional<HandshakeRejection> rejectedBy(LocalMember local) {
    // Peers may already contact a member that is still querying the name; that is not an error.
    if (cluster.isEmpty() || local.cluster().isEmpty()) {
      return Optional.of(HandshakeRejection.nameQuery(local.cluster()));
    }
    if (!cluster.equals(local.cluster())) {
      return Optional.of(HandshakeRejection.otherCluster(this, local.cluster()));
    }
    if (!to.isEmpty() && !to.equals(local.name())) {
      return Optional.of(HandshakeRejection.otherMember(local.name(), to));
    }
    if (local.isNameTaken().getAsBoolean()) {
      return Optional.of(HandshakeRejection.otherMember("a waiting replacement", local.name()));
    }
    return Optional.empty();
  }
}
