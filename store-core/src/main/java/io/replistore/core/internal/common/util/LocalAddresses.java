package io.replistore.core.internal.common.util;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Chooses an address of this machine that other machines can use. */
public final class LocalAddresses {
  /** The bridges of container and VM runtimes, whose addresses tend to repeat on every host. */
  private static final Pattern BRIDGE =
      Pattern.compile(
          "(docker|podman|cni|cni-podman|virbr|lxcbr|lxdbr)\\d+|docker_gwbridge|br-[0-9a-f]{12}");

  private LocalAddresses() {}

  /**
   * Whether an address is only valid on this machine or link. Debian maps its name to 127.0.1.1.
   */
  public static boolean isUseless(InetAddress address) {
    return address.isLoopbackAddress()
        || (address instanceof Inet6Address && address.isLinkLocalAddress());
  }

  /** The host part of {@code host:port}. */
  public static String host(InetAddress address) {
    // The zone of an IPv6 address, such as %eth0, has no meaning on other machines.
    String ip = address.getHostAddress().replaceFirst("%.*", "");
    return address instanceof Inet6Address ? "[" + ip + "]" : ip;
  }

  public static boolean isRoutable(InetAddress address) {
    return !address.isLoopbackAddress()
        && !address.isAnyLocalAddress()
        && !address.isLinkLocalAddress();
  }

  /** The best guess if no peer shows the way: IPv4 before IPv6, and bridges last. */
  public static Optional<InetAddress> likeliest(boolean mayUseIpv6) {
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
        .filter(one -> one instanceof Inet4Address || (mayUseIpv6 && isRoutable(one)))
        .min(
            Comparator.comparing((InetAddress one) -> isOnBridge(one) || one.isLinkLocalAddress())
                .thenComparing(one -> !(one instanceof Inet4Address)));
  }

  public static boolean isOnBridge(InetAddress address) {
    try {
      NetworkInterface owner = NetworkInterface.getByInetAddress(address);
      return owner != null && BRIDGE.matcher(owner.getName()).matches();
    } catch (SocketException e) {
      return false;
    }
  }
}
