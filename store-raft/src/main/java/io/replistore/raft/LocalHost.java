package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.util.LocalAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** The name and the externally reachable address of this machine or container. */
final class LocalHost {
  private LocalHost() {}

  /** The host name without a domain, such as the name of a pod. */
  static String name() {
    String name = address().getHostName();
    int domain = name.indexOf('.');
    return domain < 0 ? name : name.substring(0, domain);
  }

  /**
   * The address of this machine, with {@code port}. That is the address of its host name, unless
   * other machines cannot use it: Debian and Ubuntu map the name to 127.0.1.1.
   *
   * @param mayLeaveLoopback whether the member has TLS or may use plaintext outside loopback
   */
  static String reachedAt(int port, Optional<Discovery> discovery, boolean mayLeaveLoopback) {
    InetAddress named = address();
    InetAddress address =
        LocalAddresses.isRoutable(named) && !LocalAddresses.isOnBridge(named)
            ? named
            : towards(Routes.to(BuiltInDiscovery.findEarly(discovery)), named, mayLeaveLoopback);
    return Addresses.text(new InetSocketAddress(address, port));
  }

  private static InetAddress towards(Routes peers, InetAddress named, boolean mayLeaveLoopback) {
    // A cluster within one machine works on loopback, and an IPv6 interface must not change that.
    boolean mayUseIpv6 = !peers.remote().isEmpty() || (mayLeaveLoopback && peers.local().isEmpty());
    return peers.local().stream()
        .filter(LocalAddresses::isRoutable)
        .findFirst()
        .or(() -> peers.sources().stream().findFirst())
        .or(() ->
            LocalAddresses.isUseless(named)
                ? LocalAddresses.likeliest(mayUseIpv6)
                : Optional.empty())
        .orElse(named);
  }

  private static InetAddress address() {
    try {
      return InetAddress.getLocalHost();
    } catch (UnknownHostException e) {
      throw new InvalidConfigException(
          "self", "", "must be given, as the name of this machine cannot be resolved");
    }
  }
}
