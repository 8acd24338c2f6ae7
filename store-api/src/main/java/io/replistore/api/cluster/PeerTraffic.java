package io.replistore.api.cluster;

/**
 * The network traffic between a member and its peers since it was opened, in bytes on the wire.
 *
 * @param sentBytes the bytes sent
 * @param receivedBytes the bytes received
 */
public record PeerTraffic(long sentBytes, long receivedBytes) {
  /** No traffic: the member has no peers, or they run in the same JVM. */
  public static final PeerTraffic NONE = new PeerTraffic(0, 0);
}
