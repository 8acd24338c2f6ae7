package io.replistore.simulator.campaign.fault;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.Plan;
import io.replistore.simulator.campaign.fault.AbandonedSessions.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@link AbandonedSessions} after each kind of outage, with default options. */
@NeedsProcesses
class AbandonedSessionsTest {
  private ClusterOperator operator;

  @Simulated(seeds = 2)
  void member_givesUpItsSessionsInAnOutage_leadsWithinASecondOfItsEnd_S8_16(Simulation simulation) {
    start(simulation, List.of());
    checkEachOutage(operator.dice.pick(operator.cluster.members()));
  }

  @Simulated(seeds = 2)
  void client_givesUpItsSessionsInAnOutage_leadsWithinASecondOfItsEnd_S8_16(Simulation simulation) {
    start(simulation, List.of(new Dice(simulation).pick(List.of(Clients.Routing.values()))));
    checkEachOutage(operator.deployment.clients.processes().get(0));
  }

  /** Each outlasts the first revocation, and most let a backoff grow to its limit. */
  private void checkEachOutage(SimulatedProcess holder) {
    for (Outage outage : Outage.values()) {
      Duration rest = Duration.ofMillis(6_000 + operator.dice.below(40_000));
      new AbandonedSessions(operator, holder).check(outage, rest);
    }
  }

  private void start(Simulation simulation, List<Clients.Routing> clients) {
    Deployment deployment =
        new Deployment(
            simulation,
            Plan.ofDefaults(3, Optional.empty(), clients),
            store -> operator.deployment.clients.openGateway(store));
    operator = new ClusterOperator(simulation, deployment, Runnable::run);
    deployment.setFounders(Stream.generate(deployment::add).limit(3).toList());
    deployment.cluster.awaitHealthy();
    deployment.clients.start((process, store) -> {});
  }
}
