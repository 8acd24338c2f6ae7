package io.replistore.raft;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.Role;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** An in-memory cluster in this JVM whose membership changes. */
public final class ChangingCluster implements AutoCloseable {
  public static final Duration LONG = Duration.ofSeconds(60);
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final String name;
  private final AtomicInteger lastPort = new AtomicInteger();
  private final Path root;
  private final Duration requestTimeout;
  private final Duration electionTimeout;
  private final InProcessNetwork network = new InProcessNetwork(1);
  private final Map<String, String> founders = new LinkedHashMap<>();
  private final Map<String, String> addresses = new ConcurrentHashMap<>();
  private final Map<String, MemoryDisk> disks = new ConcurrentHashMap<>();
  private final Map<String, RaftMember> open = new ConcurrentSkipListMap<>();

  public ChangingCluster(Path root, String... names) {
    this(root, Duration.ofSeconds(20), names);
  }

  public ChangingCluster(Path root, Duration requestTimeout, String... names) {
    this(newName(), root, requestTimeout, Duration.ofMillis(300), names);
  }

  private ChangingCluster(
      String name, Path root, Duration requestTimeout, Duration electionTimeout, String... names) {
    this.name = name;
    this.root = root;
    this.requestTimeout = requestTimeout;
    this.electionTimeout = electionTimeout;
    for (String member : names) {
      founders.put(member, address(member));
    }
    try {
      founders.keySet().forEach(this::start);
      open.get(names[0]).campaign(List.copyOf(open.values()));
      // A member that decides after the first commit joins, and becomes a voter only later.
      await().until(() -> all().stream().noneMatch(s -> s.status().role() == Role.LEARNER));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private static String newName() {
    return "changing-" + NUMBER.incrementAndGet();
  }

  /** A cluster that keeps its first leader even on a busy machine. */
  public static ChangingCluster calm(Path root, String... names) {
    return new ChangingCluster(newName(), root, LONG, Duration.ofSeconds(5), names);
  }

  /** A cluster with the given election timeout. */
  public static ChangingCluster electingAfter(Duration timeout, Path root, String... names) {
    return new ChangingCluster(newName(), root, LONG, timeout, names);
  }

  /** A second cluster with the same cluster and member names at other addresses. */
  public ChangingCluster twin(Path otherRoot) {
    return new ChangingCluster(
        name, otherRoot, requestTimeout, electionTimeout, founders.keySet().toArray(String[]::new));
  }

  /** Opens a member of a differently named cluster at the address of {@code member}. */
  public ReplicatedStore startOutsider(String member) {
    RaftMember opened =
        RaftMember.open(
            config(member).clusterName("strangers").build(),
            MemberEnvironment.on(
                new MemoryDisk(root.resolve("stranger")), network, new PauseGate()));
    open.put(member, opened);
    return opened.store();
  }

  /** Opens a member, which joins unless it is an initial member. */
  public ReplicatedStore start(String member) {
    return start(member, electionTimeout);
  }

  private ReplicatedStore start(String member, Duration itsElectionTimeout) {
    MemoryDisk disk = disks.computeIfAbsent(member, m -> new MemoryDisk(root.resolve(m)));
    RaftMember opened =
        RaftMember.open(
            config(member).electionTimeout(itsElectionTimeout).build(),
            MemberEnvironment.on(disk, network, new PauseGate()));
    open.put(member, opened);
    return opened.store();
  }

  private RaftStoreConfig.Builder config(String member) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName(name)
            .electionTimeout(electionTimeout)
            .requestTimeout(requestTimeout)
            .self(member, address(member))
            .allowPlaintextOutsideLoopback()
            .dataDirectory(root.resolve(member));
    return founders.containsKey(member)
        ? config.peers(list(founders))
        : config.join(list(contacts(member)));
  }

  /** An empty member must list one that runs, also after all initial members are replaced. */
  private Map<String, String> contacts(String member) {
    Map<String, String> contacts = new LinkedHashMap<>(founders);
    if (Collections.disjoint(founders.keySet(), open.keySet())) {
      open.keySet().forEach(running -> contacts.put(running, address(running)));
      contacts.remove(member);
    }
    return contacts;
  }

  private static String[] list(Map<String, String> members) {
    return members.entrySet().stream()
        .map(e -> e.getKey() + "=" + e.getValue())
        .toArray(String[]::new);
  }

  /** The member's current or future address. */
  public String address(String member) {
    return addresses.computeIfAbsent(
        member, m -> m + "." + name + ":" + lastPort.incrementAndGet());
  }

  /** Gives the member a new address from its next start. */
  public String newAddress(String member) {
    addresses.remove(member);
    String address = address(member);
    founders.computeIfPresent(member, (name, old) -> address);
    return address;
  }

  public ReplicatedStore get(String member) {
    return open.get(member).store();
  }

  public RaftMember member(String member) {
    return open.get(member);
  }

  public Membership membership(String member) {
    return get(member).cluster().membership();
  }

  public List<ReplicatedStore> all() {
    return open.values().stream().map(RaftMember::store).toList();
  }

  public void stop(String member) {
    open.remove(member).store().close();
  }

  /** Simulates a crash of the member. */
  public void kill(String member) {
    RaftMember killed = open.remove(member);
    network.freeze(address(member));
    killed.kill();
    network.thaw(address(member));
    disks.get(member).loseUnsynced();
  }

  /** Restarts a closed member with an empty directory; it waits for its peers. */
  public ReplicatedStore startEmpty(String member) throws IOException {
    disks.remove(member);
    DurableFiles.deleteTree(root.resolve(member));
    return start(member, LONG);
  }

  /** Requests to the member get no response until {@link #heal}. */
  public void freeze(String member) {
    network.freeze(address(member));
  }

  /** Partitions the member in both directions until {@link #heal}. */
  public void isolate(String member) {
    network.isolate(address(member));
  }

  /** Delays messages in one direction, until {@link #heal}. */
  public void delay(String from, String to, Duration delay) {
    network.delay(address(from), address(to), delay, delay);
  }

  public void heal() {
    network.heal();
  }

  /** Opens a new member and adds it as a voter through {@code by}. */
  public ReplicatedStore add(String by, String member) {
    ReplicatedStore store = start(member);
    List<Member> _ = membership(by).add(id(member), address(member), LONG);
    return store;
  }

  public static MemberId id(String member) {
    return MemberId.of(member);
  }

  /** The leader, once all open and serving members agree on it. */
  public String leader() {
    await()
        .atMost(LONG)
        .until(() ->
            serving().stream().map(s -> s.cluster().leader()).distinct().count() == 1
                && serving().stream().anyMatch(s -> s.status().isLeader()));
    return serving().get(0).cluster().leader().orElseThrow().name();
  }

  private List<ReplicatedStore> serving() {
    return all().stream().filter(s -> s.status().failure().isEmpty()).toList();
  }

  /** The followers, in order. */
  public List<String> followers() {
    return others(leader());
  }

  /** All members except {@code member}, in order. */
  public List<String> others(String member) {
    return open.keySet().stream().filter(m -> !m.equals(member)).toList();
  }

  @Override
  public void close() {
    network.heal();
    all().forEach(ReplicatedStore::close);
    open.clear();
  }
}
