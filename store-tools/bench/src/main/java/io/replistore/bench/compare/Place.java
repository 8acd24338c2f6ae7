package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's location, which survives restarts.
 *
 * @param directory its data directory
 * @param ports the loopback ports that its servers bind
 * @param routes for each of these, the port that others connect to
 * @param tls what all connections use; null for plaintext
 */
record Place(
    Path directory, List<Integer> ports, List<Integer> routes, @Nullable Certificates tls) {
  private static final int PORTS = 12;

  /** A place with currently unused ports. */
  static Place in(Path directory) {
    List<Integer> ports = Ports.reserve(PORTS);
    return new Place(directory, ports, ports, null);
  }

  /** The same place, with every connection passing through {@code link}. */
  Place behind(DelayedLink link) throws IOException {
    List<Integer> delayed = new ArrayList<>();
    for (int port : ports) {
      delayed.add(link.routeTo(port));
    }
    return new Place(directory, ports, delayed, tls);
  }

  /** The same place with mutual TLS. */
  Place withTls() throws Exception {
    return new Place(directory, ports, routes, Certificates.generate(directory));
  }

  String scheme() {
    return tls == null ? "http://" : "https://";
  }

  /** Names and addresses of members, as {@code m0=127.0.0.1:10000}. */
  String[] members(int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> "m" + i + "=127.0.0.1:" + routes.get(i))
        .toArray(String[]::new);
  }
}
