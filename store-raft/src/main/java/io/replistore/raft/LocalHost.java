package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name and the externally reachable address of this machine or container. */
final class LocalHost {
  /** The bridges of container and VM runtimes, whose addresses tend to repeat on every host. */
  private static final Pattern BRIDGE =
      Pattern.compile(
          "(docker|podman|cni|cni-podman|virbr|lxcbr|lxdbr)\\d+|docker_gwbridge|br-[0-9a-f]{12}");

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
        Routes.isRoutable(named) && !isOnBridge(named)
            ? named
            : towards(Routes.to(BuiltInDiscovery.findEarly(discovery)), named, mayLeaveLoopback);
    return Addresses.text(new InetSocketAddress(address, port));
  }

  private static InetAddress towards(Routes peers, InetAddress named, boolean mayLeaveLoopback) {
    // A cluster within one machine works on loopback, and an IPv6 interface must not change that.
    boolean mayUseIpv6 = !peers.remote().isEmpty() || (mayLeaveLoopback && peers.local().isEmpty());
    boolean isUseless =
        named.isLoopbackAddress() || (named instanceof Inet6Address && named.isLinkLocalAddress());
    return peers.local().stream()
        .filter(Routes::isRoutable)
        .findFirst()
        .or(() -> peers.sources().stream().findFirst())
        .or(() -> isUseless ? likeliest(mayUseIpv6) : Optional.empty())
        .orElse(named);
  }

  private static InetAddress address() {
    try {
      return InetAddress.getLocalHost();
    } catch (UnknownHostException e) {
      throw new InvalidConfigException(
          "self", "nothing", "must be given, as the name of this machine cannot be resolved");
    }
  }

  /** The best guess if no peer shows the way: IPv4 before IPv6, and bridges last. */
  static Optional<InetAddress> likeliest(boolean mayUseIpv6) {
    List<InetAddress> all = new ArrayList<>();
    try {
      for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        if (each.isUp() && !each.isLoopback()) {
          all.addAll(Collections.list(each.getInetAddresses()));
        }
      }
    } catch (SocketException e) {
      // Without a usable interface, other machines cannot reach this one anyway.
    }
    return all.stream()
        .filter(one -> one instanceof Inet4Address || (mayUseIpv6 && Routes.isRoutable(one)))
        .min(
            Comparator.comparing((InetAddress one) -> isOnBridge(one) || one.isLinkLocalAddress())
                .thenComparing(one -> !(one instanceof Inet4Address)));
  }

  private static boolean isOnBridge(InetAddress address) {
    try {
      NetworkInterface owner = NetworkInterface.getByInetAddress(address);
      return owner != null && BRIDGE.matcher(owner.getName()).matches();
    } catch (SocketException e) {
      return false;
    }
  }
}
