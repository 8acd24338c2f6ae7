package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.history.Check;
import io.replistore.history.Report;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;

/** Key-value, transactions, watches, compaction, leases, locks, elections and backups. */
class HistoryCampaignTest {
  @Simulated(seeds = 3)
  void history_anyFaults_passesAllChecks(Simulation simulation) throws InterruptedException {
    Report report = new HistoryRun(simulation, HistoryPlan.choose(simulation.random())).run();

    report.requireNoViolation();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(30);
    assertThat(report.checks(Check.K7)).as("acknowledged writes").isGreaterThan(5);
  }
}
