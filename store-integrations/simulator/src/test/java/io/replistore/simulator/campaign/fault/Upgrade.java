package io.replistore.simulator.campaign.fault;

import io.replistore.api.error.MemberRemovedException;
import io.replistore.core.PreviousRelease;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.campaign.ClusterOperator;
import java.time.Duration;

/**
 * Lets a cluster bootstrap in format 4, as if format 5 were new, and raises the format among the
 * faults: by hand, at the end of the rollback window, or by the migration.
 */
public final class Upgrade {
  /** About as long as the incidents of most seeds. */
  private static final int WINDOW_MILLIS_MAX = 16_000;

  private final ClusterOperator operator;
  private boolean isPending;

  public Upgrade(ClusterOperator operator) {
    this.operator = operator;
  }

  /** To be called before the founders start. */
  public void prepareFounders() {
    operator.simulation.note("the cluster starts in format 4");
    isPending = true;
    Internals.setMinimumVersion(operator.simulation, ClusterVersion.V0_4);
    for (SimulatedMember member : operator.cluster.members()) {
      operator.deployment.beforeOpen(
          member, config -> PreviousRelease.create(config.dataDirectory(), member.name()));
    }
  }

  /** Raises the format among faults and crashes of the leader, unless that has happened already. */
  public void finalizeDuringFaults() {
    if (isPending) {
      operator.duringFaults(
          Duration.ofSeconds(3),
          () -> {
            operator.perhapsCrashSoon(operator.cluster::leader);
            finalizeNow();
          });
    }
  }

  /**
   * Returns at once. Half of the seeds leave the upgrade to {@link #finalizeDuringFaults}, or to
   * the first leader that has restarted, with a short rollback window or with none.
   */
  public void finalizeLater() {
    if (isPending && operator.dice.oneIn(2)) {
      var _ =
          operator.start(() -> {
            operator.dice.sleepUpTo(WINDOW_MILLIS_MAX);
            finalizeNow();
          });
    } else if (isPending && operator.dice.oneIn(2)) {
      operator.deployment.finalizeUpgradeAfter(Duration.ofSeconds(2));
    } else if (isPending && operator.dice.oneIn(2)) {
      operator.simulation.note("operator: installs a release that migrates format 4");
      Internals.setMinimumVersion(operator.simulation, ClusterVersion.MINIMUM);
    }
  }

  /** Retries until all members are reachable. */
  private void finalizeNow() {
    while (isPending) {
      if (attempt(operator.dice.pick(operator.cluster.members()))) {
        operator.simulation.note("operator: has finalized the upgrade");
        isPending = false;
      } else {
        operator.dice.sleepUpTo(600);
      }
    }
  }

  private boolean attempt(SimulatedMember member) {
    try {
      return operator.attempt(member, store -> store.cluster().finalizeUpgrade());
    } catch (MemberRemovedException e) {
      return false; // Membership changes run concurrently.
    }
  }
}
