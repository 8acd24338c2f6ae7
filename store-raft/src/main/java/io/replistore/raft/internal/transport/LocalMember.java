package io.replistore.raft.internal.transport;

/** This member's identity on the network; {@code address} is the advertised {@code host:port}. */
public record LocalMember(
    String cluster, String name, String address, String bindHost, int bindPort) {}
