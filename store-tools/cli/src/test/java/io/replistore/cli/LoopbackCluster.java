package io.replistore.cli;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Members in this JVM, over loopback. While a member is closed, its port is held: a command that
 * connects to it cannot reach an unrelated process.
 */
final class LoopbackCluster implements AutoCloseable {
  private final Path root;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, ServerSocket> held = new TreeMap<>();
  private final Map<String, ReplicatedStore> open = new TreeMap<>();

  /**
   * Members with these names, which are closed. Each has the directory {@code root/NAME/orders}.
   */
  LoopbackCluster(Path root, String... names) throws IOException {
    this.root = root;
    for (String name : names) {
      hold(name, LoopbackPorts.free());
      ports.put(name, held.get(name).getLocalPort());
    }
  }

  private void hold(String name, int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.setReuseAddress(true);
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    held.put(name, socket);
  }

  String address(String name) {
    return "127.0.0.1:" + ports.get(name);
  }

  /** All members, in the format of {@code peers}. */
  String peers() {
    return ports.keySet().stream()
        .map(name -> name + "=" + address(name))
        .collect(Collectors.joining(","));
  }

  Path directory(String name) {
    return root.resolve(name).resolve("orders");
  }

  /** Releases the port of a closed member. */
  void release(String name) throws IOException {
    ServerSocket socket = held.remove(name);
    if (socket != null) {
      socket.close();
    }
  }

  /** Opens these members with TLS, using the files {@code ca.pem} and {@code NAME.pem} in root. */
  void open(String... names) throws IOException {
    for (String name : names) {
      release(name);
      open.put(
          name,
          RaftStore.open(
              RaftStoreConfig.builder()
                  .clusterName("orders")
                  .self(name, address(name))
                  .peers(peers().split(","))
                  .tls(
                      TlsConfig.pemFiles(
                          root.resolve(name + ".pem"),
                          root.resolve(name + ".key.pem"),
                          root.resolve("ca.pem")))
                  .electionTimeout(Duration.ofSeconds(1))
                  .dataDirectory(directory(name))
                  .build()));
    }
  }

  /** Waits until the member serves requests, and returns it. */
  ReplicatedStore serving(String name) {
    ReplicatedStore store = open.get(name);
    await(name + " serves")
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> store.kv().get("any").revision().value() > 0);
    return store;
  }

  void closeAll() throws IOException {
    for (Map.Entry<String, ReplicatedStore> member : open.entrySet()) {
      member.getValue().close();
      hold(member.getKey(), ports.get(member.getKey()));
    }
    open.clear();
  }

  @Override
  public void close() throws IOException {
    open.values().forEach(ReplicatedStore::close);
    for (ServerSocket socket : held.values()) {
      socket.close();
    }
  }
}
