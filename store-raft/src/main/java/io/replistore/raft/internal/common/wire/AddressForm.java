package io.replistore.raft.internal.common.wire;

import io.replistore.core.internal.common.util.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates member addresses. */
public final class AddressForm {
  private static final Pattern ADDRESS =
      Pattern.compile("([A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):([0-9]{1,5})");

  /** The IPv4 wildcard address, in the spellings that need no DNS lookup. */
  private static final Pattern IPV4_WILDCARD = Pattern.compile("0+(\\.0+){0,3}");

  /** The highest port that the transport accepts. */
  private static final int PORT_MAX = 65_535;

  private AddressForm() {}

  /**
   * Why {@code address} is invalid as a member's advertised address; empty if it is valid. Does not
   * resolve the host.
   */
  public static Optional<String> problem(String address) {
    return formProblem(address)
        .or(() ->
            isWildcard(HostPort.hostOf(address))
                ? Optional.of(
                    "must be an address at which other members can reach this one; to listen on all interfaces, use bindHost")
                : Optional.empty());
  }

  private static Optional<String> formProblem(String address) {
    Matcher matcher = ADDRESS.matcher(address);
    if (!matcher.matches()) {
      return Optional.of("must have the form host:port, or [host]:port for IPv6");
    }
    if (address.startsWith("[") && parseIpv6(matcher.group(1)).isEmpty()) {
      return Optional.of("must hold an IPv6 address in brackets");
    }
    int port = Integer.parseInt(matcher.group(2));
    return port < 1 || port > PORT_MAX
        ? Optional.of("must have a port from 1 to " + PORT_MAX)
        : Optional.empty();
  }

  /** Checks only the syntax, because an address in the log may be unreachable. */
  static boolean isWellFormed(String address) {
    return formProblem(address).isEmpty();
  }

  private static boolean isWildcard(String host) {
    return host.startsWith("[")
        ? parseIpv6(host).filter(InetAddress::isAnyLocalAddress).isPresent()
        : IPV4_WILDCARD.matcher(host).matches();
  }

  /** Because of the brackets, this never does a DNS lookup. */
  private static Optional<InetAddress> parseIpv6(String bracketed) {
    try {
      return Optional.of(InetAddress.getByName(bracketed));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
