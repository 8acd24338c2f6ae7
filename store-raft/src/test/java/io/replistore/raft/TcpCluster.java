package io.replistore.raft;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.error.StoreException;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.PreviousRelease;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.RealMembers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A cluster in this JVM over loopback TCP, with one directory per member. */
final class TcpCluster implements AutoCloseable {
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final String name = "tcp-" + NUMBER.incrementAndGet();
  private final Path root;
  private final Map<String, String> addresses = new LinkedHashMap<>();
  private final Map<String, RaftMember> open = new ConcurrentSkipListMap<>();
  private final UnaryOperator<RaftStoreConfig.Builder> options;
  private ClusterVersion minimum = ClusterVersion.MINIMUM;

  TcpCluster(Path root, int size, UnaryOperator<RaftStoreConfig.Builder> options) {
    this.root = root;
    this.options = options;
    List<Integer> ports = freePorts(size);
    for (int i = 0; i < size; i++) {
      addresses.put(String.valueOf((char) ('a' + i)), "127.0.0.1:" + ports.get(i));
    }
  }

  static TcpCluster open(Path root, int size) {
    return open(root, size, o -> o);
  }

  static TcpCluster open(Path root, int size, UnaryOperator<RaftStoreConfig.Builder> options) {
    TcpCluster cluster = new TcpCluster(root, size, options);
    try {
      cluster.startAll();
      // A member that decides after the first commit joins, and becomes a voter only later.
      await().until(() -> cluster.all().stream().noneMatch(s -> s.status().role() == Role.LEARNER));
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  static List<Integer> freePorts(int count) {
    return LoopbackPorts.free(count);
  }

  RaftStoreConfig.Builder config(String member) {
    return options.apply(
        RaftStoreConfig.builder()
            .clusterName(name)
            // Longer than the default, because test machines are busy.
            .electionTimeout(Duration.ofSeconds(1))
            .requestTimeout(Duration.ofMinutes(1))
            .self(member, addresses.get(member))
            .peers(
                addresses.entrySet().stream()
                    .map(e -> e.getKey() + "=" + e.getValue())
                    .toArray(String[]::new))
            .dataDirectory(directory(member)));
  }

  Path directory(String member) {
    return root.resolve(member);
  }

  String address(String member) {
    return addresses.get(member);
  }

  List<String> names() {
    return List.copyOf(addresses.keySet());
  }

  /** Makes it bootstrap in format 4 with a rollback window, as if format 5 were new. */
  void holdInFormat4() {
    minimum = ClusterVersion.V0_4;
    names().forEach(member -> PreviousRelease.create(directory(member), member));
  }

  /** Starts all members and makes the first one campaign, ahead of any election timeout. */
  void startAll() {
    bootstrap(names());
  }

  /** Like {@link #startAll}, but starts a majority, and forces it to bootstrap without the rest. */
  void bootstrap(List<String> members) {
    members.forEach(this::start);
    if (members.size() < addresses.size()) {
      open.values().forEach(RaftMember::beginAlone);
    }
    open.get(members.get(0)).campaign(List.copyOf(open.values()));
  }

  ReplicatedStore start(String member) {
    RaftMember started = RealMembers.open(config(member).build(), minimum);
    open.put(member, started);
    return started.store();
  }

  void stop(String member) {
    open.remove(member).store().close();
  }

  ReplicatedStore get(String member) {
    return open.get(member).store();
  }

  ReplicatedStore any() {
    return all().get(0);
  }

  List<ReplicatedStore> all() {
    return open.values().stream().map(RaftMember::store).toList();
  }

  /** The name of the leader, once all open members agree on it. */
  String leader() {
    all().forEach(TcpCluster::needLeader);
    Optional<MemberId> leader;
    do {
      await()
          .until(() ->
              all().stream().map(s -> s.cluster().leader()).distinct().count() == 1
                  && all().stream().anyMatch(s -> s.status().isLeader()));
      leader = any().cluster().leader(); // The members may also agree that they know none.
    } while (leader.isEmpty());
    return leader.get().name();
  }

  /** Without a request, an empty member listens longer for an existing cluster. */
  private static void needLeader(ReplicatedStore store) {
    try {
      store.cluster().awaitReady(Duration.ZERO);
    } catch (StoreException e) {
      // Not ready yet.
    }
  }

  String follower() {
    String leader = leader();
    return open.keySet().stream().filter(m -> !m.equals(leader)).findFirst().orElseThrow();
  }

  /**
   * Waits until each open member has truncated its log, so that a member started later needs a
   * snapshot.
   */
  void awaitLogsTruncated() {
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          // A snapshot that started late already covers the writes meant to trigger the next
          // one.
          any().kv().put("more", "v");
          return all().stream().map(s -> s.metrics().log()).allMatch(TcpCluster::isTruncated);
        });
  }

  private static boolean isTruncated(StoreMetrics.Log log) {
    return log.entries() < log.lastIndex();
  }

  @Override
  public void close() {
    all().forEach(ReplicatedStore::close);
    open.clear();
  }
}
