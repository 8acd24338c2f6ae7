package io.replistore.raft.internal.io.transport.tcp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.util.HostNames;
import io.replistore.core.util.HostPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the addresses of members. While a name does not resolve, it falls back to the IP address
 * at which that member last completed a handshake.
 */
final class Destinations {
  /** More than a cluster's members and discovered addresses together. */
  private static final int REMEMBERED_MAX = 512;

  /**
   * Where to connect.
   *
   * @param member the member that must respond
   * @param addresses the IP addresses to try in turn
   * @param isFallback whether the member's host name did not resolve
   */
  record Destination(RemoteMember member, List<InetSocketAddress> addresses, boolean isFallback) {}

  private record Reached(String name, InetSocketAddress address) {}

  /** By {@code host:port}, the least recently reached first. */
  @GuardedBy("this")
  private final Map<String, Reached> reached = new LinkedHashMap<>();

  /** Blocks for the DNS lookup. */
  Destination resolve(RemoteMember to) throws UnknownHostException {
    HostPort address = HostPort.of(to.address());
    try {
      List<InetSocketAddress> resolved =
          HostNames.SYSTEM.resolve(address.hostWithoutBrackets()).stream()
              .map(one -> new InetSocketAddress(one, address.port()))
              .toList();
      return new Destination(to, resolved, false);
    } catch (UnknownHostException e) {
      Reached last = lastReached(to.address());
      if (last == null || !(to.name().isEmpty() || to.name().equals(last.name()))) {
        throw e;
      }
      // Insist on the same member, because the IP address may have been reassigned to another.
      RemoteMember same = new RemoteMember(to.address(), last.name());
      return new Destination(same, List.of(last.address()), true);
    }
  }

  private synchronized @Nullable Reached lastReached(String address) {
    return reached.get(address);
  }

  /** The member {@code name} has completed a handshake at {@code remote}. */
  synchronized void onReached(String address, String name, @Nullable SocketAddress remote) {
    if (remote instanceof InetSocketAddress ip) {
      reached.remove(address);
      reached.put(address, new Reached(name, ip));
      if (reached.size() > REMEMBERED_MAX) {
        reached.remove(reached.keySet().iterator().next());
      }
    }
  }
}
