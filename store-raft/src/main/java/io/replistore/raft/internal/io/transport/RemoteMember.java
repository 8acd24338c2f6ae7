package io.replistore.raft.internal.io.transport;

/**
 * A member to connect to.
 *
 * @param address its address, {@code host:port}
 * @param name the expected name; empty if any member of the cluster will do
 */
public record RemoteMember(String address, String name) {}
