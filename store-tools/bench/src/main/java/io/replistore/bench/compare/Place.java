package io.replistore.bench.compare;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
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

  /** Below the ephemeral port range. */
  private static final int LOWEST_PORT = 10_000;

  private static final int HIGHEST_PORT = 30_000;

  /** A place with currently unused ports. */
  static Place in(Path directory) {
    List<Integer> ports =
        IntStream.generate(() -> ThreadLocalRandom.current().nextInt(LOWEST_PORT, HIGHEST_PORT))
            .distinct()
            .filter(Place::free)
            .limit(PORTS)
            .boxed()
            .toList();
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

  private static boolean free(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /** Names and addresses of members, as {@code m0=127.0.0.1:10000}. */
  String[] members(int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> "m" + i + "=127.0.0.1:" + routes.get(i))
        .toArray(String[]::new);
  }
}
