package io.replistore.raft.testing;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A whole cluster in this JVM, for tests. It has real members that replicate by Raft, but in memory
 * and without opening a port. A test can stop, kill and pause members, and partition the network
 * between them.
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.open()) {
 *   cluster.leader().store().kv().put("/config/rate", "100");
 *   cluster.leader().kill();
 *   cluster.leader().store().kv().get("/config/rate"); // the new leader still has it
 * }
 * }</pre>
 *
 * <p>It starts and elects a leader in a fraction of a second. The members run the same code as
 * those of {@code RaftStore}; only the disk and the network are simulated. So writes are faster
 * than in production, because they do not wait for a disk. With {@link
 * TestClusterOptions#directory}, members use a real disk. Thread-safe.
 */
public final class TestCluster implements AutoCloseable {
  /** Longer than the default, so that requests also succeed on a busy machine. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

  private final FailedAssertions assertions = FailedAssertions.current();
  private final ClusterDirectory context;
  private final TestClusterOptions options;
  private final InProcessNetwork wires;
  private final List<TestMember> members;
  private final TestNetwork network;
  private final Convergence convergence;

  private TestCluster(ClusterDirectory context, TestClusterOptions options) {
    this.context = context;
    this.options = options;
    wires = new InProcessNetwork(options.seed());
    List<String> names =
        IntStream.range(0, options.size()).mapToObj(i -> String.valueOf((char) ('a' + i))).toList();
    members =
        new CopyOnWriteArrayList<>(
            names.stream().map(name -> newMember(name, c -> c.peers(list(names)))).toList());
    network = new TestNetwork(wires, members);
    convergence = new Convergence(members, options.awaitTimeout());
  }

  private String[] list(List<String> names) {
    return names.stream().map(name -> name + "=" + context.address(name)).toArray(String[]::new);
  }

  private TestMember newMember(String name, UnaryOperator<RaftStoreConfig.Builder> others) {
    Optional<MemoryDisk> memory =
        options.directory().isPresent()
            ? Optional.empty()
            : Optional.of(new MemoryDisk(context.directory(name), memoryShare() / 4 * 3));
    return new TestMember(name, configOf(name, others).build(), wires, memory, assertions);
  }

  /**
   * In memory, 3/4 of a member's share are for its state, and the rest for its log and flushed
   * state.
   */
  private long memoryShare() {
    return MemoryBudget.inMemoryBytes() / options.size();
  }

  private RaftStoreConfig.Builder configOf(
      String name, UnaryOperator<RaftStoreConfig.Builder> others) {
    RaftStoreConfig.Builder defaults = RaftStoreConfig.builder().requestTimeout(REQUEST_TIMEOUT);
    long share = memoryShare();
    if (options.directory().isEmpty()) {
      defaults
          .snapshotLogBytes(Math.min(share / 16, 256L << 20))
          .snapshotEntries(
              Math.min(
                  share / 16 / MemoryBudget.ENTRY_OVERHEAD_BYTES,
                  Options.SNAPSHOT_ENTRIES.byDefault().orElseThrow()));
    }
    RaftStoreConfig.Builder builder = options.config().apply(defaults);
    return others
        .apply(builder)
        .clusterName(context.name())
        .self(name, context.address(name))
        .dataDirectory(context.directory(name))
        // The members of a test cluster do not open ports.
        .allowPlaintextOutsideLoopback();
  }

  /** Opens a cluster of three members in memory; see {@link #open(UnaryOperator)}. */
  public static TestCluster open() {
    return open(o -> o);
  }

  /**
   * Opens a cluster, and waits until it has a leader that all members know. The caller must close
   * it.
   *
   * @throws InvalidConfigException if the options are inconsistent
   * @throws AssertionError if no leader is found within {@link TestClusterOptions#awaitTimeout}
   */
  public static TestCluster open(UnaryOperator<TestClusterOptions> options) {
    TestClusterOptions chosen = options.apply(TestClusterOptions.DEFAULT);
    ClusterDirectory context = ClusterDirectory.open(chosen.directory(), chosen.size());
    try {
      return started(new TestCluster(context, chosen));
    } catch (RuntimeException | Error e) {
      context.close();
      throw e;
    }
  }

  private static TestCluster started(TestCluster cluster) {
    try {
      cluster.members.forEach(TestMember::restart);
      int first = new Random(cluster.options.seed()).nextInt(cluster.members.size());
      cluster.members.get(first).campaign(cluster.members);
      // A member that decides after the first commit joins, and becomes a voter only later.
      cluster.convergence.leader(
          cluster.members.size(),
          leader ->
              cluster.members.stream()
                  .flatMap(member -> member.status().stream())
                  .noneMatch(status -> status.role() == Role.LEARNER));
      return cluster;
    } catch (RuntimeException | Error e) {
      cluster.members.forEach(TestMember::close);
      throw e;
    }
  }

  /**
   * Opens an additional instance, which joins the existing members. With {@link
   * RaftStoreConfig.Builder#voters} in the options, the autopilot adds it; otherwise it waits until
   * it is added through {@link io.replistore.api.cluster.Membership}. It has the options of the
   * other members. To simulate its permanent loss, {@link TestMember#stop} it.
   *
   * @param name a valid member name that is not in use
   * @param options options for this instance only, such as its zone
   * @throws InvalidArgumentException if the name is in use
   */
  public TestMember join(String name, UnaryOperator<RaftStoreConfig.Builder> options) {
    List<String> others = members.stream().map(TestMember::name).toList();
    if (others.contains(name)) {
      throw new InvalidArgumentException("name", name, "is already used by another member");
    }
    UnaryOperator<RaftStoreConfig.Builder> own = config -> options.apply(config.join(list(others)));
    TestMember joining = newMember(name, own);
    RaftStoreConfig.Builder first = configOf(name, own);
    if (first.build().voters().isEmpty() && !isAdded(name)) {
      first.catchUpTimeout(
          Duration.ZERO); // The test can add it only after this method has returned.
    }
    members.add(joining);
    ReplicatedStore _ = joining.open(first.build());
    return joining;
  }

  private boolean isAdded(String name) {
    return members.stream()
        .filter(member -> member.status().isPresent())
        .flatMap(member -> member.store().cluster().members().stream())
        .anyMatch(member -> member.id().name().equals(name));
  }

  /** As {@link #join(String, UnaryOperator)}, without additional options. */
  public TestMember join(String name) {
    return join(name, options -> options);
  }

  /**
   * All members, running or not: first the initial members, sorted by name, and then those that
   * have joined.
   */
  public List<TestMember> members() {
    return List.copyOf(members);
  }

  /**
   * The member called {@code name}.
   *
   * @throws InvalidArgumentException if there is none
   */
  public TestMember member(String name) {
    return members.stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new InvalidArgumentException("member", name, "must be one of " + members));
  }

  /** The simulated network between the members. */
  public TestNetwork network() {
    return network;
  }

  /**
   * Waits for a leader, and returns it: the running member with the highest term that a majority of
   * the voters follows. A leader that has just been partitioned is still returned until the other
   * members have detected this; to wait for the failover, use {@link #leaderOtherThan}.
   *
   * @throws AssertionError if there is none within {@link TestClusterOptions#awaitTimeout}; the
   *     message has the state of each member
   */
  public TestMember leader() {
    return convergence.leader(Convergence.MAJORITY, member -> true);
  }

  /**
   * Waits for a leader other than {@code old}, and returns it.
   *
   * @throws AssertionError as {@link #leader} does
   */
  public TestMember leaderOtherThan(TestMember old) {
    return convergence.leader(Convergence.MAJORITY, member -> !member.equals(old));
  }

  /** Waits for a {@link #leader}, and returns all other members that are up. */
  public List<TestMember> followers() {
    TestMember leader = leader();
    return members.stream().filter(TestMember::isUp).filter(m -> !m.equals(leader)).toList();
  }

  /**
   * Waits until all running members have applied everything that was committed, and have the same
   * content. Paused members are ignored. This may fail if there are writes at the same time.
   *
   * @throws AssertionError if this takes longer than {@link TestClusterOptions#awaitTimeout}, or as
   *     soon as two members have different content at the same revision
   */
  public void awaitConverged() {
    convergence.converged();
  }

  /**
   * Closes all members, including paused ones, without waiting for their workers and jobs. Files
   * below {@link TestClusterOptions#directory} are kept. When this returns, all threads of the
   * members have ended, except for the few that all stores of the JVM share. Closing twice does
   * nothing.
   */
  @Override
  public void close() {
    wires.heal();
    members.forEach(TestMember::close);
    context.close();
  }
}
