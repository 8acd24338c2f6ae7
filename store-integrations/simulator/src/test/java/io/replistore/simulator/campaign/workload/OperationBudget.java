package io.replistore.simulator.campaign.workload;

import io.replistore.simulator.campaign.Dice;

/**
 * Limits the steps of the workloads, which take half of a seed's CPU time. Bugs show around faults
 * and heals, so each of those renews the budget. A thread that finds it spent still takes some of
 * its steps, so that no workload is idle for a whole incident.
 */
public final class OperationBudget {
  /** For each fault and each heal, shared by all threads of all instances. */
  private static final int STEPS = 12;

  private static final int ONE_IN_WHEN_SPENT = 6;

  /** Some bugs need a steady load. */
  private static final int ONE_IN_UNLIMITED = 20;

  private final Dice dice;
  private final boolean isUnlimited;
  private int left = STEPS;

  public OperationBudget(Dice dice) {
    this.dice = dice;
    isUnlimited = dice.oneIn(ONE_IN_UNLIMITED);
  }

  public void renew() {
    left = STEPS;
  }

  /** Whether the calling thread takes its next step, instead of pausing again. */
  boolean allowsStep() {
    return isUnlimited || left-- > 0 || dice.oneIn(ONE_IN_WHEN_SPENT);
  }

  @Override
  public String toString() {
    return isUnlimited ? "operations are unlimited" : "operations have a budget";
  }
}
