package io.replistore.raft.internal.io.transport;

/** This member's identity on the network; {@code address} is the advertised {@code host:port}. */
public record LocalMember(
    String cluster, String name, String address, String bindHost, int bindPort) {}
