package io.replistore.client.internal.transport;

/** A configured endpoint. Its host is a name or a literal address, without brackets. */
public record Target(String host, int port) {
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
