package io.replistore.raft.internal.transport.tcp;

/** A parsed address; {@code host} is a name, or an IP address without brackets. */
record HostPort(String host, int port) {
  /** Parses {@code host:port} or {@code [host]:port}. */
  static HostPort of(String address) {
    int colon = address.lastIndexOf(':');
    return new HostPort(
        withoutBrackets(address.substring(0, colon)),
        Integer.parseInt(address.substring(colon + 1)));
  }

  static String withoutBrackets(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }
}
