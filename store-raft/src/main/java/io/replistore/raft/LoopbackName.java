package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.tls.Plaintext;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.core.internal.common.util.LocalAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles a member whose host name resolves to loopback on its own machine, as on Debian and
 * Ubuntu. Peers resolve that name to another address, where nothing would listen.
 */
final class LoopbackName {
  private static final Log log = Slf4jLog.of(LoopbackName.class);

  /** Hosts that mean the same on every machine: IP addresses and {@code localhost}. */
  private static final Pattern UNAMBIGUOUS =
      Pattern.compile("[0-9.]+|\\[.*]|(.*\\.)?localhost\\.?", Pattern.CASE_INSENSITIVE);

  private LoopbackName() {}

  /**
   * The addresses to listen on in addition to the configured ones, each as {@code ip:port}.
   *
   * @throws InvalidConfigException if no peer can reach the member, and it must stay on loopback
   */
  static List<String> alsoBind(RaftStoreConfig config) {
    String host = config.bindHost();
    if (!config.bindsHostOfSelf() || UNAMBIGUOUS.matcher(host).matches()) {
      return List.of();
    }
    List<InetAddress> resolved = Routes.resolve(host);
    if (resolved.isEmpty() || !resolved.getFirst().isLoopbackAddress()) {
      return List.of();
    }
    InetAddress loopback = resolved.getFirst();
    Routes peers = Routes.to(peersOf(config));
    // Test setups and local proxies use 127.0.0.1 on purpose, whereas 127.0.1.1 is the installer's.
    boolean isUnintended =
        peers.local().isEmpty() && !loopback.equals(InetAddress.getLoopbackAddress());
    if (peers.remote().isEmpty() && !isUnintended) {
      return List.of();
    }

    List<InetAddress> outside = peers.sources();
    if (outside.isEmpty() && config.tls().isPresent()) {
      outside = LocalAddresses.likeliest(true).stream().toList(); // too vague a guess for plaintext
    }
    List<String> free =
        outside.stream()
            .map(address -> new InetSocketAddress(address, config.bindPort()))
            .filter(LoopbackName::isFree)
            .map(Addresses::text)
            .toList();
    if (!free.isEmpty() && config.mayLeaveLoopback()) {
      log.info(
          "host name resolves to loopback; listening on further addresses host={} addresses={}",
          host,
          free);
      return free;
    }
    boolean isForwarded = config.bindPort() != HostPort.of(config.selfAddress()).port();
    if (!free.isEmpty() && isUnintended && !isForwarded) {
      throw new InvalidConfigException(
          "bindHost",
          host,
          "resolves to the loopback address "
              + loopback.getHostAddress()
              + " on this machine (see /etc/hosts), where the other members cannot reach it; "
              + Plaintext.REMEDY
              + ", to listen on "
              + free.getFirst()
              + " too; behind a local proxy, set bindHost to the address that it forwards to");
    }
    log.warn(
        "host name resolves to loopback, so other machines cannot connect directly; correct"
            + " /etc/hosts or set bindHost host={} address={}",
        host,
        loopback.getHostAddress());
    return List.of();
  }

  private static List<String> peersOf(RaftStoreConfig config) {
    return Stream.of(
            config.peers().values(),
            config.contacts().values(),
            BuiltInDiscovery.findEarly(config.discovery()))
        .flatMap(addresses -> addresses.stream())
        .filter(address -> !address.equals(config.selfAddress()))
        .toList();
  }

  /** False if a proxy has that address. The probe never listens, so it accepts no connection. */
  private static boolean isFree(InetSocketAddress address) {
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true); // ignores the closed connections of the previous run
      probe.bind(address);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
