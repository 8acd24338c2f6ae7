package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Utf8Text;
import io.replistore.core.internal.common.util.HostNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds the current addresses of members, for deployments without static addresses. The result is
 * only a hint, and may be wrong or incomplete: it never changes the membership. An address is
 * attributed to a member only when that member responds there with its name.
 *
 * <p>Before initial members bootstrap a cluster, they ask every discovered address whether one with
 * their cluster name already exists, and join it if so.
 *
 * <pre>{@code
 * RaftStoreConfig.builder().discover(Discovery.dns("orders-store.prod.svc", 7400))
 * }</pre>
 */
@FunctionalInterface
public interface Discovery {
  /**
   * Finds addresses of members, each as {@code host:port}; only the first 64 are used. It is called
   * every few seconds while there is no leader, and otherwise once a minute. It may block. If it
   * throws, the previous addresses are tried again.
   */
  List<String> find() throws IOException;

  /** A static list of addresses, each as {@code host:port}. */
  static Discovery of(String... hostAndPort) {
    List<String> all = List.of(hostAndPort);
    all.forEach(address -> Addresses.check("discover", address));
    return (BuiltInDiscovery) () -> all;
  }

  /**
   * All addresses that {@code host} resolves to in the DNS, for example those of a headless service
   * in Kubernetes. If members use TLS, their certificates must name these IP addresses; see {@link
   * #dnsService} for host names.
   *
   * @param port the peer port of every member
   */
  static Discovery dns(String host, int port) {
    ConfigChecks.requirePort("discover", port);
    return (BuiltInDiscovery)
        () ->
            HostNames.SYSTEM.resolve(host).stream()
                .map(address -> Addresses.text(new InetSocketAddress(address, port)))
                .toList();
  }

  /**
   * The hosts and ports in the SRV records of a name, such as {@code
   * _raft._tcp.orders-store.prod.svc.cluster.local}. The name must be fully qualified, because
   * search domains are not applied. Needs the JDK modules {@code java.naming} and {@code
   * jdk.naming.dns}.
   */
  static Discovery dnsService(String name) {
    if (ModuleLayer.boot().findModule("jdk.naming.dns").isEmpty()) {
      throw new InvalidConfigException(
          "discover", name, "needs the module jdk.naming.dns, which this Java runtime lacks");
    }
    return new ServiceRecords("dns:", name);
  }

  /**
   * The lines of an externally maintained file, each as {@code host:port}. The file is read on
   * every call. Empty lines and lines that begin with {@code #} are ignored.
   */
  static Discovery file(Path path) {
    return (BuiltInDiscovery)
        () ->
            Utf8Text.read(path, 4 << 20)
                .filter(text -> !Utf8Text.isGarbled(text))
                .orElseThrow(() -> new IOException(path + " must be at most 4 MiB of UTF-8"))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
  }
}
