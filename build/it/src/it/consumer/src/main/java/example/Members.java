package example;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The members a, b and c of one cluster, on loopback. */
final class Members implements AutoCloseable {
  static final String CLUSTER = "orders";

  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  private final Path root;
  private final Duration electionTimeout;
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, ReplicatedStore> open = new TreeMap<>();

  Members(Path root, Duration electionTimeout) {
    this.root = root;
    this.electionTimeout = electionTimeout;
    List<Integer> ports = freePorts(3);
    for (String name : List.of("a", "b", "c")) {
      addresses.put(name, "127.0.0.1:" + ports.get(addresses.size()));
    }
  }

  /**
   * Below the ephemeral port range, so that outgoing connections do not take them. A UDP socket
   * with the same number reserves each against other applications, until this JVM exits.
   */
  static List<Integer> freePorts(int count) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    List<Integer> found = new ArrayList<>();
    for (int port = 15_000; found.size() < count; port++) {
      try {
        RESERVATIONS.add(new DatagramSocket(port, loopback));
        new ServerSocket(port, 1, loopback).close();
        found.add(port);
      } catch (IOException e) {
        // The port is in use.
      }
    }
    return found;
  }

  Path directory(String name) {
    return root.resolve(name);
  }

  void start(String name, long snapshotEntries) {
    String[] peers =
        addresses.entrySet().stream()
            .map(e -> e.getKey() + "=" + e.getValue())
            .toArray(String[]::new);
    open.put(
        name,
        RaftStore.open(
            RaftStoreConfig.builder()
                .clusterName(CLUSTER)
                .self(name, addresses.get(name))
                .peers(peers)
                .dataDirectory(directory(name))
                .snapshotEntries(snapshotEntries)
                .electionTimeout(electionTimeout)
                .requestTimeout(Duration.ofSeconds(20))
                .build()));
  }

  void stop(String name) {
    open.remove(name).close();
  }

  ReplicatedStore get(String name) {
    return open.get(name);
  }

  String leader() throws Exception {
    return Check.found(
        () -> Optional.of(leaders()).filter(now -> now.size() == 1).map(now -> now.get(0)),
        "one leader");
  }

  private List<String> leaders() {
    return open.keySet().stream().filter(name -> open.get(name).status().isLeader()).toList();
  }

  /**
   * Waits until the open members have truncated their logs, so that a new member needs a snapshot.
   */
  void requireLogsTruncated() throws Exception {
    Check.eventually(
        () ->
            open.values().stream()
                .map(store -> store.metrics().log())
                .allMatch(log -> log.entries() < log.lastIndex()),
        "the beginning of the log is removed");
  }

  /** Every open member has these values, by a linearizable read and then also locally. */
  void requireOnAll(String prefix, int count) {
    for (ReplicatedStore store : open.values()) {
      Check.same(store.kv().get(prefix + (count - 1)).utf8(), "v" + (count - 1), "last value");
      for (int i = 0; i < count; i++) {
        String value = store.kv().get(prefix + i, o -> o.serializable()).utf8();
        Check.same(value, "v" + i, prefix + i);
      }
    }
  }

  @Override
  public void close() {
    open.values().forEach(ReplicatedStore::close);
    open.clear();
  }
}
