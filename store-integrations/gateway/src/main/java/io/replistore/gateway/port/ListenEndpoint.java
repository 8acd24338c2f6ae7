package io.replistore.gateway.port;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;

/**
 * A listen address and what it accepts.
 *
 * @param address the address
 * @param takesTls whether TLS connections are accepted
 * @param takesPlaintext whether plaintext connections are accepted
 * @param takesCalls whether clients can use the store; otherwise only health and metrics are served
 */
record ListenEndpoint(
    InetSocketAddress address, boolean takesTls, boolean takesPlaintext, boolean takesCalls) {
  /**
   * The listener in {@code all} that accepted a connection with the local address {@code local}.
   */
  static ListenEndpoint of(List<ListenEndpoint> all, SocketAddress local) {
    return all.stream()
        .filter(one -> one.address.equals(local))
        .findFirst()
        .or(() -> all.stream().filter(one -> one.isAtAnyAddressOf(local)).findFirst())
        .orElseGet(() -> all.getFirst()); // Its port was assigned at bind time.
  }

  private boolean isAtAnyAddressOf(SocketAddress local) {
    return address.getAddress().isAnyLocalAddress()
        && local instanceof InetSocketAddress known
        && known.getPort() == address.getPort();
  }

  /** Merges this listener with {@code other}, which has the same address. */
  ListenEndpoint with(ListenEndpoint other) {
    // Plaintext access to metrics must not grant plaintext access to the store.
    return takesCalls != other.takesCalls
        ? this
        : new ListenEndpoint(
            address,
            takesTls || other.takesTls,
            takesPlaintext || other.takesPlaintext,
            takesCalls);
  }
}
