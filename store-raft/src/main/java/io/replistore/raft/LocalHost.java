package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;

/** The name and the externally reachable address of this machine or container. */
final class LocalHost {
  private LocalHost() {}

  /** The host name without a domain, such as the name of a pod. */
  static String name() {
    String name = address().getHostName();
    int domain = name.indexOf('.');
    return domain < 0 ? name : name.substring(0, domain);
  }

  /** The address of this machine, with {@code port}. */
  static String reachedAt(int port) {
    InetAddress address = address();
    return Addresses.text(
        new InetSocketAddress(address.isLoopbackAddress() ? outside(address) : address, port));
  }

  private static InetAddress address() {
    try {
      return InetAddress.getLocalHost();
    } catch (UnknownHostException e) {
      throw new InvalidConfigException(
          "self", "nothing", "must be given, as the name of this machine cannot be resolved");
    }
  }

  /** Finds a non-loopback address: some systems resolve their own host name to loopback. */
  private static InetAddress outside(InetAddress loopback) {
    try {
      for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        if (each.isUp() && !each.isLoopback()) {
          for (InetAddress address : Collections.list(each.getInetAddresses())) {
            if (address instanceof Inet4Address) {
              return address;
            }
          }
        }
      }
    } catch (SocketException e) {
      // Without a usable interface, other machines cannot reach this one anyway.
    }
    return loopback;
  }
}
