package io.replistore.simulator.campaign.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.OverloadedException;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.WriteLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A minority of the voters stays broken, and the others must serve without it. Loss and delay are
 * moderate, because a leader keeps its role while heartbeats arrive, however late.
 */
public enum LastingFault {
  ISOLATED,
  CANNOT_SEND,
  CANNOT_RECEIVE,
  PAUSED,
  KILLED,
  SLOW_DISK,
  HUNG_DISK,
  FULL_DISK,
  SLOW_READS,
  HUNG_READS,
  SLOW_WRITES,
  HUNG_WRITES,
  STALLS,
  LOSS,
  DELAY;

  /** Consecutive writes and reads on each healthy member. */
  private static final int ROUNDS = 3;

  public static void runAny(ClusterOperator operator, WriteLedger ledger) {
    Dice dice = operator.dice;
    SimulatedCluster cluster = operator.cluster;
    List<SimulatedMember> voters = operator.voters();
    List<SimulatedMember> broken = new ArrayList<>(dice.some(voters, (voters.size() - 1) / 2));
    SimulatedMember leader = cluster.leader();
    if (!broken.contains(leader) && !dice.oneIn(3)) {
      broken.set(0, leader);
    }
    List<SimulatedMember> healthy = operator.othersThan(broken);
    List<SimulatedMember> hung = new ArrayList<>();
    for (SimulatedMember member : broken) {
      LastingFault fault = dice.pick(List.of(values()));
      operator.simulation.note(member + " stays " + fault);
      fault.inject(operator.simulation.network(), member, healthy);
      if (fault.hangs()) {
        hung.add(member);
      }
    }
    awaitService(operator, healthy, ledger);
    if (dice.oneIn(2)) {
      List<SimulatedMember> restarted = dice.some(healthy, dice.oneOf(1, healthy.size()));
      operator.shutDown(restarted);
      restarted.forEach(SimulatedMember::restart);
      awaitService(operator, healthy, ledger);
    }
    // An operation that hangs for hours ends only with its process.
    hung.forEach(SimulatedMember::kill);
    cluster.heal();
    cluster.awaitHealthy();
  }

  /** The members are checked concurrently: under a slow leader, each request takes seconds. */
  private static void awaitService(
      ClusterOperator operator, List<SimulatedMember> healthy, WriteLedger ledger) {
    operator.inTime(
        healthy.stream()
            .<Runnable>map(member -> () -> awaitService(operator, member, ledger))
            .toArray(Runnable[]::new));
  }

  private static void awaitService(
      ClusterOperator operator, SimulatedMember member, WriteLedger ledger) {
    int served = 0;
    while (served < ROUNDS) {
      operator.dice.sleepUpTo(1_500);
      boolean isServed =
          operator.attempt(member, store -> writeAndRead(store, operator.dice, ledger));
      served = isServed ? served + 1 : 0;
    }
  }

  /** Under a slow leader, the load alone fills a small {@code pendingRequestsMax}. */
  private static void writeAndRead(ReplicatedStore store, Dice dice, WriteLedger ledger) {
    while (true) {
      try {
        ledger.writeAndRead(store);
        return;
      } catch (OverloadedException e) {
        dice.sleepUpTo(100);
      }
    }
  }

  boolean hangs() {
    return this == HUNG_DISK || this == HUNG_READS || this == HUNG_WRITES;
  }

  public void inject(
      SimulatedNetwork network, SimulatedMember broken, List<SimulatedMember> others) {
    Duration slow = Duration.ofSeconds(3);
    Duration forever = Duration.ofHours(10);
    switch (this) {
      case ISOLATED -> network.isolate(broken);
      case CANNOT_SEND -> others.forEach(other -> network.cut(broken, other));
      case CANNOT_RECEIVE -> others.forEach(other -> network.cut(other, broken));
      case PAUSED -> broken.pause();
      case KILLED -> broken.kill();
      case SLOW_DISK -> broken.disk().slowDown(slow);
      case HUNG_DISK -> broken.disk().slowDown(forever);
      case FULL_DISK -> broken.disk().fill();
      case SLOW_READS -> Internals.slowDownColdReads(broken, slow);
      case HUNG_READS -> Internals.slowDownColdReads(broken, forever);
      case SLOW_WRITES -> Internals.slowDownWrites(broken, slow);
      case HUNG_WRITES -> Internals.slowDownWrites(broken, forever);
      case STALLS -> broken.stallThreads(slow);
      case LOSS -> inBothDirections(broken, others, (from, to) -> network.drop(from, to, 0.1));
      case DELAY ->
          inBothDirections(
              broken,
              others,
              (from, to) ->
                  network.delay(from, to, Duration.ofMillis(100), Duration.ofMillis(500)));
    }
  }

  private static void inBothDirections(
      SimulatedMember broken,
      List<SimulatedMember> others,
      BiConsumer<SimulatedMember, SimulatedMember> fault) {
    for (SimulatedMember other : others) {
      fault.accept(broken, other);
      fault.accept(other, broken);
    }
  }
}
