package io.replistore.simulator.campaign.fault;

import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Plan;
import java.util.List;
import java.util.stream.Stream;

/**
 * Situations that random faults practically never produce. Each makes the store take one of its
 * automatic actions. They need three voters, and end a seed because they change its deployment.
 */
public enum RareIncident {
  LOST_PROMOTION,
  DEMOTION,
  SCALE_DOWN,
  SURPLUS_VOTERS,
  DELETED_DIRECTORY,
  MISPLACED_CLONE,
  DISPUTE,
  LOST_TERM,
  LARGE_EXPIRY,
  OVERDUE_TOUCH,
  PARTIAL_BATCH,
  BLOCKED_LISTENER,
  LONG_TAIL,
  SLOW_NETWORK,
  REPAIR_UNDER_SUBSCRIPTION,
  DAMAGE_BETWEEN_RESTARTS;

  public static void runAny(ClusterOperator operator, MemberChanges changes) {
    Plan plan = operator.deployment.plan;
    List<RareIncident> possible =
        Stream.of(values()).filter(one -> one.isPossible(plan.hasAutopilot())).toList();
    // Few seeds have an autopilot, so they prefer the incidents that need one.
    boolean needsAutopilot = plan.hasAutopilot() && !operator.dice.oneIn(6);
    operator
        .dice
        .pick(needsAutopilot ? List.of(DEMOTION, SCALE_DOWN, SURPLUS_VOTERS) : possible)
        .run(operator, changes);
  }

  /** The autopilot would replace a member that these incidents keep away for long. */
  boolean isPossible(boolean hasAutopilot) {
    return switch (this) {
      case DEMOTION, SCALE_DOWN, SURPLUS_VOTERS -> hasAutopilot;
      case LOST_PROMOTION, DISPUTE, LONG_TAIL, LOST_TERM, PARTIAL_BATCH, DAMAGE_BETWEEN_RESTARTS ->
          !hasAutopilot;
      default -> true;
    };
  }

  void run(ClusterOperator operator, MemberChanges changes) {
    operator.simulation.note("a rare incident begins: " + this);
    Mishaps mishaps = new Mishaps(operator, changes);
    Extremes extremes = new Extremes(operator);
    switch (this) {
      case LOST_PROMOTION -> changes.losePromotedLearner();
      case DEMOTION -> changes.demoteVoter();
      case SCALE_DOWN -> changes.scaleDown();
      case SURPLUS_VOTERS -> changes.removeSurplusVoters();
      case DELETED_DIRECTORY -> mishaps.deleteWhileRunning();
      case MISPLACED_CLONE -> mishaps.misplaceClone();
      case DISPUTE -> mishaps.replaceDisputedData();
      case DAMAGE_BETWEEN_RESTARTS -> mishaps.alterValueBetweenRestarts();
      case LOST_TERM -> mishaps.loseNewestTerm();
      case LARGE_EXPIRY -> extremes.expireManyKeys();
      case OVERDUE_TOUCH -> extremes.touchBehindMassExpiry();
      case PARTIAL_BATCH -> extremes.crashInLargeBatch();
      case BLOCKED_LISTENER -> extremes.blockListener();
      case LONG_TAIL -> extremes.replaceLongTail();
      case SLOW_NETWORK -> extremes.stallLeadersNetwork();
      case REPAIR_UNDER_SUBSCRIPTION -> extremes.repairUnderSubscription();
    }
    extremes.cleanUp();
  }
}
