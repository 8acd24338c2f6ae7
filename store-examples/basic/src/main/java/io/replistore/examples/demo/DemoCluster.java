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
import java.util.Optional;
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
  private final ReservedPorts ports = new ReservedPorts();
  private final Map<String, String> addresses = new LinkedHashMap<>();

  @GuardedBy("this")
  private final Map<String, ReplicatedStore> members = new TreeMap<>();

  @GuardedBy("this")
  private boolean closed;

  DemoCluster(Path root) {
    this.root = root;
    INITIAL_MEMBERS.forEach(name -> addresses.put(name, newAddress()));
  }

  private String newAddress() {
    return "127.0.0.1:" + ports.reserve();
  }

  /** Starts the initial members, and returns when each has served a linearizable read. */
  void startAll() {
    INITIAL_MEMBERS.forEach(this::start);
    all().forEach(DemoCluster::awaitServing);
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

  /** Waits until a member leads, and returns it. Another one may take over at any moment. */
  ReplicatedStore leader() {
    return Waits.until("a leader", this::findLeader, Optional::isPresent).orElseThrow();
  }

  private Optional<ReplicatedStore> findLeader() {
    return all().stream()
        .filter(member -> member.status().isLeader())
        .max(Comparator.comparing(member -> member.status().term()));
  }

  /** The open members except {@code other}. */
  @SuppressWarnings("ReferenceEquality")
  List<ReplicatedStore> allBut(ReplicatedStore other) {
    return all().stream().filter(member -> member != other).toList();
  }

  static String nameOf(ReplicatedStore member) {
    return member.cluster().self().name();
  }

  /** Waits until {@code member} has caught up and has served a linearizable read. */
  static void awaitServing(ReplicatedStore member) {
    Waits.untilAccepted("a read on " + nameOf(member), () -> member.kv().get("/"));
  }

  private RaftStoreConfig config(String name) {
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName("demo")
            .voters(INITIAL_MEMBERS.size())
            .autopilotGracePeriod(GRACE_PERIOD)
            .dataDirectory(root.resolve(name))
            .electionTimeout(ELECTION_TIMEOUT)
            // Within its timeout, a request survives failovers and is applied at most once.
            .requestTimeout(Waits.TIMEOUT)
            .rocksDbMemoryBytes(ROCKSDB_MEMORY_BYTES);
    String[] founders =
        addresses.entrySet().stream()
            .map(founder -> founder.getKey() + "=" + founder.getValue())
            .toArray(String[]::new);
    String address = addresses.get(name);
    return address == null
        ? builder.self(name, newAddress()).join(founders).build()
        : builder.self(name, address).peers(founders).build();
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.copyOf(members.keySet()).forEach(this::stop);
    ports.close();
  }
}
