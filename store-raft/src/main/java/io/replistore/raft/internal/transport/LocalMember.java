package io.replistore.raft.internal.transport;

/**
 * This member's identity on the network.
 *
 * @param cluster its cluster
 * @param name its name
 * @param address its advertised address, {@code host:port}
 * @param bindHost the host to listen on
 * @param bindPort the port to listen on
 */
public record LocalMember(
    String cluster, String name, String address, String bindHost, int bindPort) {}
