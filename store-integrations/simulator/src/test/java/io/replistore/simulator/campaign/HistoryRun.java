package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.history.HistoryChecker;
import io.replistore.history.Report;
import io.replistore.history.traffic.Ending;
import io.replistore.history.traffic.Recorder;
import io.replistore.history.traffic.Traffic;
import io.replistore.history.traffic.TrafficOptions;
import io.replistore.history.traffic.WholeWatches;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.TimedFaults;
import java.time.Duration;
import java.util.Optional;

/**
 * Records what clients see under all kinds of faults, and checks that history. The load is light,
 * with a burst around each fault and each heal, so that a seed is cheap and yet has requests in
 * flight when it matters.
 */
final class HistoryRun {
  private static final Duration FAULTS = Duration.ofSeconds(15);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CLIENT_PAUSE = Duration.ofMillis(600);
  private static final Duration LEASE_TTL = Duration.ofSeconds(2);
  private static final Duration LEASE_SLACK = Duration.ofSeconds(5);

  /** A burst takes about this long, and the fault is injected at any moment of it. */
  private static final Duration BURST = Duration.ofMillis(15);

  private static final int BURST_STEPS = 3;
  private static final int RESPONSES_WITHOUT_FAULTS = 30;

  private final Recorder recorder = new Recorder();
  private final WholeWatches wholeWatches = new WholeWatches(recorder);
  private final RecordedCluster members = new RecordedCluster(recorder, wholeWatches);
  private final Simulation simulation;
  private final HistoryPlan plan;
  private final Traffic traffic;

  HistoryRun(Simulation simulation, HistoryPlan plan) {
    this.simulation = simulation;
    this.plan = plan;
    TrafficOptions options =
        new TrafficOptions(simulation.seed(), REQUEST_TIMEOUT, CLIENT_PAUSE, LEASE_TTL);
    traffic = new Traffic(members, recorder, wholeWatches, options);
  }

  Report run() throws InterruptedException {
    simulation.note(plan.toString());
    SimulatedCluster cluster = members.start(simulation, plan::applyTo);
    plan.workloads().forEach(workload -> traffic.start(workload, HistoryPlan.clientsOf(workload)));
    awaitResponses();

    recorder.disturb(
        "faults", () -> TimedFaults.inject(cluster, FAULTS, change -> inBurst(cluster, change)));
    awaitResponses();
    traffic.stop();
    new Ending(members, recorder, wholeWatches, SimulatedCluster.RECOVERY_TIME).conclude("healed");

    return new HistoryChecker(LEASE_SLACK).check(recorder.history());
  }

  private void inBurst(SimulatedCluster cluster, Runnable change) {
    Optional<SimulatedMember> leader = TimedFaults.leaderOf(cluster);
    traffic.burst(BURST_STEPS);
    simulation.sleep(Duration.ofNanos(simulation.random().nextLong(BURST.toNanos())));
    change.run();
    if (plan.fillsLogMemory()) {
      leader.ifPresent(LogFiller::start);
    }
  }

  private void awaitResponses() {
    int enough = recorder.responded() + RESPONSES_WITHOUT_FAULTS;
    Duration deadline = simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    while (recorder.responded() < enough) {
      assertThat(simulation.elapsed()).as("clients get responses").isLessThan(deadline);
      traffic.burst(BURST_STEPS);
      simulation.sleep(Duration.ofMillis(100));
    }
  }
}
