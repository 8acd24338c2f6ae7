package io.replistore.client.internal.transport;

import java.net.InetAddress;

/** One of the addresses that the host of {@code target} resolves to. */
public record Address(Target target, InetAddress ip) {
  @Override
  public String toString() {
    String literal = ip.getHostAddress();
    return target.host().equals(literal) ? target.toString() : target + " (" + literal + ")";
  }
}
