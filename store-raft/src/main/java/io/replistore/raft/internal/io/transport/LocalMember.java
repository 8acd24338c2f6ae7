package io.replistore.raft.internal.io.transport;

import java.util.function.BooleanSupplier;

/**
 * This member's identity on the network.
 *
 * @param address the advertised {@code host:port}
 * @param isNameTaken whether another instance runs as {@code name}, so that this one must not be
 *     reached
 */
public record LocalMember(
    String cluster,
    String name,
    String address,
    String bindHost,
    int bindPort,
    BooleanSupplier isNameTaken) {
  public LocalMember(String cluster, String name, String address, String bindHost, int bindPort) {
    this(cluster, name, address, bindHost, bindPort, () -> false);
  }
}
