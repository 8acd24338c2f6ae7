package io.replistore.simulator.campaign.fault;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Plan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each {@link RareIncident} and {@link RecipeIncident} by itself, with default options. */
@NeedsProcesses
@Simulated(seeds = 1)
class RareIncidentTest {
  @ParameterizedTest
  @EnumSource
  void incident_leavesAHealthyCluster(RareIncident incident) {
    ClusterOperator operator = deploy(3, !incident.isPossible(false));
    operator.cluster.awaitHealthy();
    MemberChanges changes = new MemberChanges(operator);

    incident.run(operator, changes);

    operator.cluster.awaitHealthy();
    operator.inTime(changes::awaitSettled);
  }

  @ParameterizedTest
  @EnumSource
  void recipeIncident_leavesAHealthyMember(RecipeIncident incident) {
    ClusterOperator operator = deploy(incident.votersMin(), false);

    incident.run(operator);

    operator.cluster.awaitHealthy();
  }

  @Test
  void clientClosesItsStore_itsWorkDrains_S15_1() {
    ClusterOperator operator = deploy(3, false, List.of(Clients.Routing.HEADLESS_SERVICE));

    new CloseIncident(operator).run(operator.deployment.clients.processes().getFirst());
  }

  @Test
  void founderWithDataReturnsLate_theOthersJoinIt() {
    ClusterOperator operator = deploy(3, false);

    new MemberChanges(operator).growWithLateFounder();

    operator.cluster.awaitHealthy();
  }

  private static ClusterOperator deploy(int voters, boolean hasAutopilot) {
    return deploy(voters, hasAutopilot, List.of());
  }

  private static ClusterOperator deploy(
      int voters, boolean hasAutopilot, List<Clients.Routing> clients) {
    Simulation simulation = Simulation.current();
    simulation.checkInvariants();
    Optional<Duration> gracePeriod = Optional.of(Duration.ofSeconds(2)).filter(any -> hasAutopilot);
    Plan plan = Plan.ofDefaults(voters, gracePeriod, clients);
    CompletableFuture<Clients> gateways = new CompletableFuture<>();
    Deployment deployment =
        new Deployment(simulation, plan, store -> gateways.join().openGateway(store));
    gateways.complete(deployment.clients);
    deployment.setFounders(Stream.generate(deployment::add).limit(plan.voters()).toList());
    deployment.clients.start((client, store) -> {});
    return new ClusterOperator(simulation, deployment, Runnable::run);
  }
}
