package io.replistore.core.internal.common.util;

/**
 * An address, split at its last colon. Callers validate the parts, because their rules differ.
 *
 * @param host as it was written, so an IPv6 address keeps its brackets
 */
public record HostPort(String host, int port) {
  /**
   * Parses {@code host:port}.
   *
   * @throws IllegalArgumentException if the port is missing or not a number
   */
  public static HostPort of(String address) {
    String host = hostOf(address);
    return new HostPort(host, Integer.parseInt(address.substring(host.length() + 1)));
  }

  /** The host of {@code host:port}, whatever the port is. */
  public static String hostOf(String address) {
    int colon = address.lastIndexOf(':');
    if (colon < 0) {
      throw new IllegalArgumentException("\"" + address + "\" must be host:port");
    }
    return address.substring(0, colon);
  }

  public String hostWithoutBrackets() {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }
}
