package io.replistore.examples.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The members of one cluster in this JVM, on loopback. The first three bootstrap it. */
final class DemoCluster implements AutoCloseable {
  private static final List<String> INITIAL_MEMBERS = List.of("a", "b", "c");
  private static final long ROCKSDB_MEMORY_BYTES = 32L << 20;

  /** Longer than the default, because all members share one possibly busy machine. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

  /** Much shorter than the default, so that autopilot pauses only briefly between steps. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

  private final Path root;
  private final Map<String, String> addresses = new LinkedHashMap<>();

  @GuardedBy("this")
  private final Map<String, ReplicatedStore> members = new TreeMap<>();

  @GuardedBy("this")
  private boolean closed;

  DemoCluster(Path root) {
    this.root = root;
    List<Integer> ports = FreePorts.find(INITIAL_MEMBERS.size());
    for (int i = 0; i < INITIAL_MEMBERS.size(); i++) {
      addresses.put(INITIAL_MEMBERS.get(i), "127.0.0.1:" + ports.get(i));
    }
  }

  /** Starts the initial members, and returns when each has served a linearizable read. */
  void startAll() {
    INITIAL_MEMBERS.forEach(this::start);
    all().forEach(DemoCluster::awaitLeader);
  }

  synchronized ReplicatedStore start(String name) {
    NotSoException.unless(!closed, "the demo was interrupted");
    ReplicatedStore member = RaftStore.open(config(name));
    members.put(name, member);
    return member;
  }

  synchronized void stop(String name) {
    ReplicatedStore member = members.remove(name);
    if (member != null) {
      member.close();
    }
  }

  /** Deletes the data directory of a stopped member. */
  void loseDisk(String name) {
    TempFolder.delete(root.resolve(name));
  }

  synchronized ReplicatedStore member(String name) {
    return NotSoException.present(members.get(name), name + " is not open");
  }

  /** The members that are open, in order of their names. */
  synchronized List<ReplicatedStore> all() {
    NotSoException.unless(!closed, "the demo was interrupted");
    return List.copyOf(members.values());
  }

  /** The current leader. */
  ReplicatedStore leader() {
    awaitLeader(all().get(0));
    return all().stream()
        .filter(member -> member.status().isLeader())
        .max(Comparator.comparing(member -> member.status().term()))
        .orElseThrow(() -> new NotSoException("no member is the leader"));
  }

  /** The open members except {@code other}. */
  List<ReplicatedStore> allBut(ReplicatedStore other) {
    return all().stream().filter(member -> member != other).toList();
  }

  static String nameOf(ReplicatedStore member) {
    return member.cluster().self().name();
  }

  /** A linearizable read succeeds once its member knows a leader. */
  private static void awaitLeader(ReplicatedStore member) {
    Retries.untilResponse(() -> member.kv().get("/", o -> o.timeout(Retries.TIMEOUT)));
  }

  private RaftStoreConfig config(String name) {
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName("demo")
            .voters(INITIAL_MEMBERS.size())
            .autopilotGracePeriod(GRACE_PERIOD)
            .dataDirectory(root.resolve(name))
            .electionTimeout(ELECTION_TIMEOUT)
            .rocksDbMemoryBytes(ROCKSDB_MEMORY_BYTES);
    String[] founders =
        addresses.entrySet().stream()
            .map(founder -> founder.getKey() + "=" + founder.getValue())
            .toArray(String[]::new);
    String address = addresses.get(name);
    return address == null
        ? builder.self(name, "127.0.0.1:" + FreePorts.find(1).get(0)).join(founders).build()
        : builder.self(name, address).peers(founders).build();
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.copyOf(members.keySet()).forEach(this::stop);
  }
}
