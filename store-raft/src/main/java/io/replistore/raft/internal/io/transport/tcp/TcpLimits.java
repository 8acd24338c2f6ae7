package io.replistore.raft.internal.io.transport.tcp;

import java.time.Duration;

/**
 * The limits of a member's connections.
 *
 * @param frameBytesMax the maximum frame length
 * @param unsentBytesMax the maximum unsent bytes per connection; further frames are rejected
 * @param connectionsMax the maximum number of incoming connections
 * @param unidentifiedMax how many of them may not have sent their greeting yet; beyond that, the
 *     oldest is closed
 * @param handshakeTimeout how long either side may take to identify itself
 * @param connectTimeout the timeout for connecting
 * @param silenceMax the idle timeout of an incoming connection, which may take twice as long
 */
public record TcpLimits(
    int frameBytesMax,
    long unsentBytesMax,
    int connectionsMax,
    int unidentifiedMax,
    Duration handshakeTimeout,
    Duration connectTimeout,
    Duration silenceMax) {
  /** The default limits with the given size of frames. */
  public static TcpLimits withFrames(int frameBytesMax) {
    return new TcpLimits(
        frameBytesMax,
        Math.max(64L << 20, 2L * frameBytesMax),
        256,
        64,
        Duration.ofSeconds(10),
        Duration.ofSeconds(3),
        Duration.ofSeconds(40));
  }
}
