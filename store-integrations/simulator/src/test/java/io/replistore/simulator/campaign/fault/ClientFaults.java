package io.replistore.simulator.campaign.fault;

import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.WriteProbe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

/** Faults of a client, and between it and the gateways, while it has requests in flight. */
public final class ClientFaults {
  private final ClusterOperator operator;
  private final SimulatedNetwork network;
  private final Clients clients;
  private final Dice dice;
  private final Executor injector;

  /** {@code injector} starts requests, and then runs a fault or a heal. */
  public ClientFaults(ClusterOperator operator, Executor injector) {
    this.operator = operator;
    this.injector = injector;
    network = operator.simulation.network();
    clients = operator.deployment.clients;
    dice = operator.dice;
  }

  public void any() {
    SimulatedProcess client = dice.pick(clients.processes());
    List<SimulatedMember> members = operator.cluster.members();
    // The client uses one gateway, so a fault at all but one usually makes it fail over.
    List<SimulatedMember> most = dice.some(members, Math.max(1, members.size() - 1));
    switch (dice.below(10)) {
      case 0, 1 -> injector.execute(() -> most.forEach(member -> network.cut(member, client)));
      case 2 -> injector.execute(() -> most.forEach(member -> network.cut(client, member)));
      case 3 -> members.forEach(member -> network.drop(member, client, 0.2));
      case 4 -> injector.execute(client::pause);
      case 5 -> injector.execute(() -> clients.crash(client));
      case 6, 7 -> loseResponseAndLeader(client, members);
      default -> leaveOnlyAStaleGateway(client, dice.pick(members));
    }
    operator.simulation.sleep(Duration.ofMillis(1_500 + dice.below(4_500)));
    client.resume();
    injector.execute(operator.cluster::heal);
  }

  /** The retry of an applied write reaches a gateway that has lost its leader meanwhile. */
  private void loseResponseAndLeader(SimulatedProcess client, List<SimulatedMember> members) {
    members.forEach(member -> network.cut(member, client));
    WriteProbe probe = new WriteProbe(operator, client);
    operator.simulation.sleep(Duration.ofMillis(100));
    client.pause();
    separate(members);
    operator.simulation.sleep(Duration.ofMillis(2_500));
    network.heal();
    separate(members);
    Duration delay = Duration.ofMillis(300);
    members.forEach(member -> network.delay(member, client, delay, delay));
    client.resume();
    operator.simulation.sleep(Duration.ofSeconds(1));
    network.heal();
    probe.verify();
  }

  private void separate(List<SimulatedMember> members) {
    members.forEach(
        from -> operator.othersThan(List.of(from)).forEach(to -> network.cut(from, to)));
  }

  /** The client has seen newer revisions than that member, which lags or has no quorum. */
  private void leaveOnlyAStaleGateway(SimulatedProcess client, SimulatedMember stale) {
    List<SimulatedMember> others = operator.othersThan(List.of(stale));
    boolean isCut = dice.oneIn(2);
    for (SimulatedMember other : others) {
      if (isCut) {
        network.cut(other, stale);
      } else {
        network.delay(other, stale, Duration.ofMillis(400), Duration.ofMillis(800));
      }
    }
    dice.sleepUpTo(2_000);
    injector.execute(() -> others.forEach(other -> network.cut(other, client)));
  }
}
