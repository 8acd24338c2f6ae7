package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The incoming connections, up to a limit. Only used on the event loop.
 *
 * <p>If too many connections have not completed the handshake, the oldest of them is closed. Real
 * members send their greeting immediately.
 */
final class InboundConnections {
  private final TcpLimits limits;
  private final Set<Channel> unidentified = new LinkedHashSet<>();
  private final Set<Channel> greeted = new LinkedHashSet<>();

  InboundConnections(TcpLimits limits) {
    this.limits = limits;
  }

  /** Adds a connection; returns the one that has to be closed for it, if any. */
  Optional<Channel> onAccepted(Channel channel) {
    unidentified.add(channel);
    if (unidentified.size() <= limits.unidentifiedMax()) {
      return Optional.empty();
    }
    Channel oldest = unidentified.iterator().next();
    unidentified.remove(oldest);
    return Optional.of(oldest);
  }

  /** Why no more connections are accepted; empty if they are. */
  Optional<String> rejection() {
    return greeted.size() < limits.connectionsMax()
        ? Optional.empty()
        : Optional.of("there are too many connections");
  }

  void onGreeted(Channel channel) {
    unidentified.remove(channel);
    greeted.add(channel);
  }

  void onClosed(Channel channel) {
    unidentified.remove(channel);
    greeted.remove(channel);
  }
}
