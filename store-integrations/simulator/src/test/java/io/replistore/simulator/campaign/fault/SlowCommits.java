package io.replistore.simulator.campaign.fault;

import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.StoreInternals;
import io.replistore.simulator.campaign.check.WriteProbe;
import io.replistore.simulator.campaign.workload.ReadWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * Stretches the steps of a commit, which usually follow each other within a millisecond. For a
 * while, only a minority has synced an entry, or only a follower knows that a majority has. No
 * member may apply the entry in the first case, and no read may miss it in the second. Needs three
 * voters.
 */
public final class SlowCommits {
  private static final int SLOW_SYNC_MILLIS_MIN = 150;
  private static final int SLOW_SYNC_MILLIS_MAX = 500;

  /** The first ones only show the leader that the stall has ended. */
  private static final int FAST_WRITES = 4;

  private static final Duration POLL = Duration.ofMillis(10);

  private final ClusterOperator operator;
  private final MemberChanges changes;
  private final ReadWorkload reads;
  private final Simulation simulation;
  private final SimulatedNetwork network;
  private final SimulatedCluster cluster;
  private final Dice dice;
  private final Duration electionTimeout;

  public SlowCommits(ClusterOperator operator, MemberChanges changes, ReadWorkload reads) {
    this.operator = operator;
    this.changes = changes;
    this.reads = reads;
    simulation = operator.simulation;
    network = simulation.network();
    cluster = operator.cluster;
    dice = operator.dice;
    electionTimeout = Duration.ofMillis(operator.deployment.plan.tuning().electionMillis());
  }

  public void any() {
    inEachOrder();
    // The autopilot would remove another voter by itself.
    boolean mayGrow = !operator.deployment.plan.hasAutopilot() && operator.voters().size() == 3;
    if (mayGrow && dice.oneIn(2)) {
      withAnotherVoter();
    } else {
      acrossTerms();
    }
  }

  /**
   * A follower writes while its acknowledgements are late. The leader syncs first, then together
   * with the writer, and then last.
   */
  private void inEachOrder() {
    SimulatedMember leader = cluster.leader();
    SimulatedMember writer = anyVoterExcept(leader);
    Duration late = electionTimeout.dividedBy(8);
    network.delay(writer, leader, late.dividedBy(2), late);

    stallFollowers(leader, writer);
    FutureTask<?> put = operator.start(() -> write(writer));
    simulation.sleep(late);
    dice.sleepUpTo(SLOW_SYNC_MILLIS_MIN);
    reads.readEverywhere();
    operator.finish(put);

    slowDownAllExcept(List.of(leader, writer));
    for (int i = 0; i < FAST_WRITES; i++) {
      write(writer);
    }

    slowDownAllExcept(List.of(writer));
    write(writer);
    heal();
    cluster.awaitHealthy();
  }

  /** A heartbeat passes before {@code first} has synced, and the other followers take longer. */
  private void stallFollowers(SimulatedMember leader, SimulatedMember first) {
    simulation.note("the syncs of the followers stall, least on " + first);
    Duration stall = electionTimeout.dividedBy(2);
    for (SimulatedMember follower : operator.othersThan(List.of(leader))) {
      Internals.delaySyncs(follower, () -> follower == first ? stall : stall.plus(slowSync()));
    }
  }

  /**
   * A voter joins and leaves, while only the leader and a writing follower sync fast. Those two are
   * a majority of three voters, but not of four, nor of the joint configuration in between.
   */
  private void withAnotherVoter() {
    SimulatedMember leader = cluster.leader();
    SimulatedMember writer = anyVoterExcept(leader);
    SimulatedMember added = changes.addVoter();
    slowDownAllExcept(List.of(leader, writer));
    write(writer);
    FutureTask<?> removal = operator.start(() -> changes.removeVoter(added));
    operator.inTime(() -> {
      while (!removal.isDone()) {
        write(writer);
        dice.sleepUpTo(SLOW_SYNC_MILLIS_MIN);
      }
    });
    heal();
  }

  /**
   * The leader's messages about a write are held up until its successor, which syncs slowly, has
   * put another entry at that index. The former leader then truncates its log even more slowly, and
   * crashes as soon as it has applied a write of the new term.
   */
  private void acrossTerms() {
    SimulatedMember leader = cluster.leader();
    SimulatedMember writer = anyVoterExcept(leader);
    List<GuardedNode> candidates = new ArrayList<>();
    for (SimulatedMember other : operator.othersThan(List.of(leader))) {
      GuardedNode node = StoreInternals.node(other.store()).node();
      candidates.add(node);
      Internals.delaySyncs(other, () -> node.leadingTerm() == 0 ? Duration.ZERO : slowSync());
      network.cut(leader, other);
    }
    WriteProbe probe = new WriteProbe(operator, writer);
    // A member reports its leadership only after its first commit, which is too late.
    operator.inTime(() -> {
      while (candidates.stream().allMatch(node -> node.leadingTerm() == 0)) {
        simulation.sleep(POLL);
      }
    });

    Internals.delaySyncs(leader, () -> slowSync().plusMillis(SLOW_SYNC_MILLIS_MAX));
    dice.sleepUpTo(SLOW_SYNC_MILLIS_MIN / 2);
    network.heal();
    operator.othersThan(List.of(leader)).forEach(Internals::endSyncDelays);
    operator.on(leader, reads::write);
    Internals.killProcess(leader);
    heal();
    probe.verify();
  }

  private SimulatedMember anyVoterExcept(SimulatedMember leader) {
    return dice.pick(operator.voters().stream().filter(voter -> voter != leader).toList());
  }

  private void write(SimulatedMember writer) {
    operator.attempt(writer, reads::write);
  }

  private void slowDownAllExcept(List<SimulatedMember> fast) {
    simulation.note("only " + fast + " sync fast");
    fast.forEach(Internals::endSyncDelays);
    operator.othersThan(fast).forEach(member -> Internals.delaySyncs(member, this::slowSync));
  }

  private Duration slowSync() {
    return Duration.ofMillis(
        simulation.random().nextInt(SLOW_SYNC_MILLIS_MIN, SLOW_SYNC_MILLIS_MAX));
  }

  private void heal() {
    cluster.members().forEach(Internals::endSyncDelays);
    cluster.heal();
  }
}
