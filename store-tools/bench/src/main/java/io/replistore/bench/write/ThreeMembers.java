package io.replistore.bench.write;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A cluster in this JVM, over loopback TCP and on disk; closing it deletes its data. */
final class ThreeMembers implements AutoCloseable {
  private static final int COUNT = 3;

  private final Path directory = Files.createTempDirectory("replistore-bench-");
  private final List<ReplicatedStore> stores = new ArrayList<>();

  ThreeMembers() throws IOException {
    String[] peers = new String[COUNT];
    List<Integer> ports = freePorts();
    for (int i = 0; i < COUNT; i++) {
      peers[i] = name(i) + "=127.0.0.1:" + ports.get(i);
    }
    for (int i = 0; i < COUNT; i++) {
      stores.add(
          RaftStore.open(
              RaftStoreConfig.builder()
                  .clusterName("bench")
                  .self(name(i), "127.0.0.1:" + ports.get(i))
                  .peers(peers)
                  .dataDirectory(directory.resolve(name(i)))
                  .build()));
    }
    // Waits for a leader.
    stores.get(0).kv().put("ready", "yes");
  }

  private static String name(int member) {
    return "m" + member;
  }

  private static List<Integer> freePorts() throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    for (int i = 0; i < COUNT; i++) {
      sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
    }
    for (ServerSocket socket : sockets) {
      socket.close();
    }
    return sockets.stream().map(ServerSocket::getLocalPort).toList();
  }

  ReplicatedStore leader() {
    return stores.stream().filter(s -> s.status().isLeader()).findFirst().orElseThrow();
  }

  ReplicatedStore follower() {
    return stores.stream().filter(s -> !s.status().isLeader()).findFirst().orElseThrow();
  }

  @Override
  public void close() throws IOException {
    stores.forEach(ReplicatedStore::close);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
