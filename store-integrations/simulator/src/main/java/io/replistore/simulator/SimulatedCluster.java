package io.replistore.simulator;

import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.device.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * Processes that each embed one member of a store. They run the production code, with jraft and
 * RocksDB; only threads, clocks, the network and the faults of disks are simulated.
 */
public final class SimulatedCluster {
  /** How soon after the last fault every member must serve. */
  public static final Duration RECOVERY_TIME = Duration.ofSeconds(60);

  private static final Duration POLL = Duration.ofMillis(20);

  private final Simulation simulation;
  private final ClusterOptions options;
  private final String name;
  private final List<SimulatedMember> members = new ArrayList<>();
  private boolean hasHadLeader;

  SimulatedCluster(Simulation simulation, ClusterOptions options) {
    this.simulation = simulation;
    this.options = options;
    this.name = "simulated-" + simulation.processCount();
  }

  static SimulatedCluster start(Simulation simulation, ClusterOptions options) {
    SimulatedCluster cluster = new SimulatedCluster(simulation, options);
    List<String> peers = new ArrayList<>();
    for (char letter = 'a'; cluster.members.size() < options.size; letter++) {
      if (!simulation.isInUse(String.valueOf(letter))) {
        cluster.add(String.valueOf(letter), config -> config.peers(peers.toArray(String[]::new)));
      }
    }
    peers.addAll(cluster.contacts());
    cluster.members.forEach(SimulatedMember::start);
    cluster.awaitHealthy();
    return cluster;
  }

  SimulatedMember add(String member, UnaryOperator<RaftStoreConfig.Builder> own) {
    SimulatedMember added =
        new SimulatedMember(
            simulation,
            member,
            "127.0.0.1:" + (7001 + simulation.processCount()),
            config -> own.apply(options.config.apply(config.clusterName(name))),
            options,
            this::onElected);
    simulation.add(added);
    members.add(added);
    return added;
  }

  private void onElected() {
    if (hasHadLeader) {
      simulation.world().tally().add(Tally.FAILOVERS);
    }
    hasHadLeader = true;
  }

  private List<String> contacts() {
    return members.stream().map(member -> member.name() + "=" + member.address()).toList();
  }

  /**
   * Starts another process, which asks to join. The autopilot adds it if {@link
   * RaftStoreConfig.Builder#voters} is set.
   *
   * @param own options for this member only
   * @throws InvalidArgumentException if the name is in use
   */
  public SimulatedMember join(String member, UnaryOperator<RaftStoreConfig.Builder> own) {
    String[] contacts = contacts().toArray(String[]::new);
    SimulatedMember joining = add(member, config -> own.apply(config.join(contacts)));
    simulation.note(member + " starts");
    joining.start();
    return joining;
  }

  /** Kills a process for good, as a scale-down does. It stays in the store's member table. */
  public void retire(SimulatedMember member) {
    members.remove(member);
    member.end("is retired", false);
  }

  /** All members, up or not. */
  public List<SimulatedMember> members() {
    return List.copyOf(members);
  }

  /**
   * The member with this name.
   *
   * @throws InvalidArgumentException if there is none
   */
  public SimulatedMember member(String member) {
    return members.stream()
        .filter(one -> one.name().equals(member))
        .findFirst()
        .orElseThrow(
            () -> new InvalidArgumentException("member", member, "must be one of " + members));
  }

  /**
   * Waits for a running member that considers itself the leader, and returns the one with the
   * highest term. That may still be a leader which has just been partitioned.
   *
   * @throws AssertionError if there is none within {@link #RECOVERY_TIME}
   */
  public SimulatedMember leader() {
    Duration deadline = simulation.elapsed().plus(RECOVERY_TIME);
    Optional<SimulatedMember> leader = findLeader();
    while (leader.isEmpty() && simulation.elapsed().compareTo(deadline) < 0) {
      simulation.sleep(POLL);
      leader = findLeader();
    }
    return leader.orElseThrow(
        () -> new AssertionError("no leader within " + RECOVERY_TIME.toSeconds() + " s"));
  }

  Optional<SimulatedMember> findLeader() {
    return members().stream()
        .flatMap(one ->
            one.status().filter(StoreStatus::isLeader).map(s -> Map.entry(one, s.term())).stream())
        .max(Map.Entry.comparingByValue(Comparator.naturalOrder()))
        .map(Map.Entry::getKey);
  }

  /**
   * Injects faults for about {@code duration}, and then calls {@link #heal} and {@link
   * #awaitHealthy}. The seed chooses their kinds, targets, lengths and overlaps.
   *
   * @param kinds the kinds to choose from; {@link Fault#defaults} if none is given
   */
  public void injectFaults(Duration duration, Fault... kinds) {
    injectFaults(duration, Runnable::run, kinds);
  }

  /** Lets {@code injector} run each fault and each heal, so that it can time its load to them. */
  void injectFaults(Duration duration, Executor injector, Fault... kinds) {
    new Nemesis(
            simulation, this, kinds.length == 0 ? List.copyOf(Fault.defaults()) : List.of(kinds))
        .run(duration, injector);
    heal();
    awaitHealthy();
  }

  /**
   * Ends all faults, and restarts the members that are down. Like a liveness probe, it also
   * restarts those whose store has stopped after a failed write.
   */
  public void heal() {
    simulation.network().heal();
    for (SimulatedMember member : members()) {
      member.disk().heal();
      member.skewClock(Duration.ZERO);
      member.stallThreads(Duration.ZERO);
      member.resume();
    }
    supervise();
  }

  private void supervise() {
    for (SimulatedMember member : members()) {
      if (member.disk().drive().failedWrites() > 0
          && member.status().flatMap(StoreStatus::failure).isPresent()) {
        member.stop();
      }
      // Another thread may have retired it while a member was stopping.
      if (members.contains(member)) {
        member.restart();
      }
    }
  }

  /**
   * Waits until every member is ready, serves a linearizable read, and has the same data as the
   * others. Members that are down are restarted. A member that has exited soon after its start must
   * then stay up for longer than that.
   *
   * @throws AssertionError if the members do not serve within {@link #RECOVERY_TIME}, if their data
   *     differs, or if one of them is in a crash loop
   */
  public void awaitHealthy() {
    new HealthCheck(simulation, this::members).await(this::supervise);
  }
}
