package io.replistore.raft;

import io.replistore.core.internal.common.util.HostNames;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.core.internal.common.util.LocalAddresses;
import io.replistore.raft.internal.common.wire.AddressForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where a member's peers are, as seen from this machine. Peers that do not resolve are left out.
 *
 * @param local the IP addresses of peers that belong to this machine, including loopback
 * @param remote the IP addresses of peers on other machines
 */
record Routes(List<InetAddress> local, List<InetAddress> remote) {
  /** As many as a running member uses from discovery. */
  private static final int PEERS_MAX = 64;

  /** Any port will do, because nothing is sent. */
  private static final int PROBE_PORT = 7400;

  /** Resolves {@code peers}, each given as {@code host:port}. */
  static Routes to(List<String> peers) {
    List<InetAddress> local = new ArrayList<>();
    List<InetAddress> remote = new ArrayList<>();
    peers.stream()
        .filter(peer -> AddressForm.problem(peer).isEmpty())
        .limit(PEERS_MAX)
        .flatMap(peer -> resolve(HostPort.hostOf(peer)).stream())
        .forEach(address -> (isLocal(address) ? local : remote).add(address));
    return new Routes(local, remote);
  }

  /** The IP addresses of {@code host}; none if it does not resolve. */
  static List<InetAddress> resolve(String host) {
    try {
      return HostNames.SYSTEM.resolve(host);
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** The addresses from which this machine would connect to the remote peers. */
  List<InetAddress> sources() {
    return remote.stream().flatMap(peer -> sourceFor(peer).stream()).distinct().toList();
  }

  /** Connecting a UDP socket looks up the route, and sends no packet. */
  private static Optional<InetAddress> sourceFor(InetAddress peer) {
    try (DatagramSocket socket = new DatagramSocket(null)) {
      socket.connect(new InetSocketAddress(peer, PROBE_PORT));
      return Optional.of(socket.getLocalAddress()).filter(LocalAddresses::isRoutable);
    } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }
}
