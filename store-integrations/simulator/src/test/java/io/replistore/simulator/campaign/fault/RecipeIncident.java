package io.replistore.simulator.campaign.fault;

import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.Plan;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Situations of an application that the workloads practically never produce. They end a seed,
 * because each restarts the members with options of its own.
 */
public enum RecipeIncident {
  REMOVED_JOB,
  FATAL_TICK,
  SUCCEEDED_TICK,
  HUNG_RUN,
  UNRECORDED_RUN,
  FAILING_JOB,
  BAD_ITEMS,
  CLOSED_LEADER,
  CLOSED_STORE,
  HUNG_LEADER,
  STALLED_LISTENER,
  LOST_HISTORY,
  FAILED_START,
  FULL_QUOTA,
  OVERSIZED_GROUP,
  PARTITIONED_CONSUMER;

  /** Seeds with a single voter run most of them, because those take the least CPU time. */
  public static List<RecipeIncident> draw(ClusterOperator operator) {
    Dice dice = operator.dice;
    Plan plan = operator.deployment.plan;
    if (plan.voters() == 1) {
      return Stream.of(values()).filter(one -> one.votersMin() == 1 && dice.oneIn(2)).toList();
    }
    // The autopilot would replace the partitioned member.
    if (!plan.hasAutopilot()
        && operator.voters().size() >= PARTITIONED_CONSUMER.votersMin()
        && dice.oneIn(2)) {
      return List.of(PARTITIONED_CONSUMER);
    }
    if (dice.oneIn(4)) {
      return dice.some(EnumSet.complementOf(EnumSet.of(OVERSIZED_GROUP, PARTITIONED_CONSUMER)), 1);
    }
    return dice.oneIn(2) ? List.of(CLOSED_STORE) : List.of();
  }

  int votersMin() {
    return this == PARTITIONED_CONSUMER ? 3 : 1;
  }

  /** The keys that have filled small volumes may remain, and exceed the lowered quota at once. */
  public boolean suits(Plan plan) {
    return !plan.hasSmallVolumes() || (this != UNRECORDED_RUN && this != FULL_QUOTA);
  }

  public void run(ClusterOperator operator) {
    operator.simulation.note("a recipe's incident begins: " + this);
    JobIncidents jobs = new JobIncidents(operator);
    HolderIncidents holders = new HolderIncidents(operator);
    ConfigIncidents configs = new ConfigIncidents(operator);
    Extremes extremes = new Extremes(operator);
    switch (this) {
      case REMOVED_JOB -> jobs.sweepRemovedJob();
      case FATAL_TICK -> jobs.crashInEachAttempt();
      case SUCCEEDED_TICK -> jobs.handOverAfterSuccess();
      case HUNG_RUN -> jobs.hangRun();
      case UNRECORDED_RUN -> jobs.finishInFullStore();
      case FAILING_JOB -> jobs.failEverywhere();
      case BAD_ITEMS -> new WorkerIncidents(operator).mixBadItems();
      case CLOSED_LEADER -> new WorkerIncidents(operator).closeLeader();
      case CLOSED_STORE -> new CloseIncident(operator).run();
      case HUNG_LEADER -> holders.hangLeader();
      case STALLED_LISTENER -> holders.stallListener();
      case LOST_HISTORY -> configs.changeUnobserved();
      case FAILED_START -> configs.failStart();
      case FULL_QUOTA -> extremes.fillQuota();
      case OVERSIZED_GROUP -> holders.overflowView();
      case PARTITIONED_CONSUMER -> new ClaimIncidents(operator).partitionConsumer();
    }
    extremes.cleanUp();
  }
}
