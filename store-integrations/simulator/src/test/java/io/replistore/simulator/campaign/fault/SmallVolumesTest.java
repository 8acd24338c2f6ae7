package io.replistore.simulator.campaign.fault;

import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Plan;
import io.replistore.simulator.campaign.Tuning;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Each incident of {@link SmallVolumes} by itself, on three voters and a learner with default
 * options.
 */
@NeedsManySeeds
class SmallVolumesTest {
  @Simulated(seeds = 2)
  void overwrites_duringLeadershipTransfers_stopNoMember(Simulation simulation) {
    start(simulation).overwriteDuringTransfers();
  }

  @Simulated(seeds = 3)
  void writesThroughALearner_leaveTheVotersTheirReserve(Simulation simulation) {
    start(simulation).fillWithData();
  }

  @Simulated(seeds = 2)
  void fullCluster_oneVoterRestartsLate_catchesUpFromTheLog(Simulation simulation) {
    start(simulation).restartFullClusterInTurn();
  }

  @Simulated(seeds = 4)
  void smallMember_afterDowntime_returns(Simulation simulation) {
    start(simulation).returnAfterDowntime();
  }

  @Simulated(seeds = 1)
  void smallMember_isNeededToCommitItsBacklog_catchesUp(Simulation simulation) {
    start(simulation).returnToUncommittedBacklog();
  }

  @Simulated(seeds = 3)
  void halfFullMember_replaysALongBacklog_doesNotFillItsVolume(Simulation simulation) {
    start(simulation).returnHalfFull();
  }

  @Simulated(seeds = 2)
  void oneVolume_filledByAnotherProgram_stopsNoWrites(Simulation simulation) {
    start(simulation).squeezeOneVoter();
  }

  private static SmallVolumes start(Simulation simulation) {
    simulation.checkInvariants();
    Plan plan =
        new Plan(
            3,
            true,
            1,
            Optional.empty(),
            false,
            false,
            false,
            false,
            true,
            true,
            List.of(),
            Tuning.DEFAULTS);
    Deployment deployment = new Deployment(simulation, plan, store -> {});
    deployment.setFounders(Stream.generate(deployment::add).limit(plan.voters()).toList());
    deployment.cluster.awaitHealthy();
    ClusterOperator operator = new ClusterOperator(simulation, deployment, Runnable::run);
    operator.inTime(new MemberChanges(operator)::addLearner);
    deployment.cluster.awaitHealthy();
    return new SmallVolumes(operator);
  }
}
