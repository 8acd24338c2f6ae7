package io.replistore.gateway.port;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.gateway.GatewayConfig;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses and validates listen addresses. */
final class ListenAddresses {
  private ListenAddresses() {}

  /** The addresses of {@code config}; throws if one is not allowed. */
  static List<ListenEndpoint> of(GatewayConfig config) {
    boolean hasTls = config.tls().isPresent();
    Map<InetSocketAddress, ListenEndpoint> listeners = new LinkedHashMap<>();
    for (String text : config.addresses()) {
      add(listeners, new ListenEndpoint(parse(text), hasTls, !hasTls, true));
    }
    for (String text : config.plaintextAddresses()) {
      add(listeners, new ListenEndpoint(parseFixed(text), false, true, true));
    }
    if (!config.isPlaintextAllowed()) {
      listeners.values().stream()
          .filter(ListenEndpoint::takesPlaintext)
          .forEach(listener -> requireLoopback(listener.address()));
    }
    config
        .metricsAddresses()
        .forEach((text, isEncrypted) -> {
          boolean takesTls = hasTls && isEncrypted;
          add(listeners, new ListenEndpoint(parseFixed(text), takesTls, !takesTls, false));
        });
    return List.copyOf(listeners.values());
  }

  private static void add(Map<InetSocketAddress, ListenEndpoint> listeners, ListenEndpoint added) {
    listeners.merge(added.address(), added, ListenEndpoint::with);
  }

  /** Connections are classified by their local address, so the port must be known in advance. */
  private static InetSocketAddress parseFixed(String text) {
    InetSocketAddress address = parse(text);
    if (address.getPort() == 0) {
      throw new InvalidConfigException("listen", text, "must have a port other than 0");
    }
    return address;
  }

  private static InetSocketAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    try {
      String host = text.substring(0, colon).replaceAll("^\\[|\\]$", "");
      InetSocketAddress address =
          new InetSocketAddress(host, Integer.parseInt(text.substring(colon + 1)));
      if (!host.isEmpty() && !address.isUnresolved()) {
        return address;
      }
    } catch (IllegalArgumentException | StringIndexOutOfBoundsException e) {
      // Rejected below.
    }
    throw new InvalidConfigException("listen", text, "must be host:port of this machine");
  }

  private static void requireLoopback(InetSocketAddress address) {
    if (!address.getAddress().isLoopbackAddress()) {
      throw new InvalidConfigException(
          "listen",
          text(address),
          "is not a loopback address, so any host that reaches it would have full access; use tls, or call allowPlaintextOutsideLoopback");
    }
  }

  /** The address as in a URL. */
  static String text(InetSocketAddress address) {
    String host = address.getAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }
}
