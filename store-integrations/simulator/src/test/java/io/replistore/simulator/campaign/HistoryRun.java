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
import io.replistore.simulator.Simulation;
import io.replistore.simulator.TimedFaults;
import java.time.Duration;

/**
 * Records what clients see under all kinds of faults, and checks that history. The load is light,
 * with a burst around each fault and each heal, so that a seed is cheap and yet has requests in
 * flight when it matters.
 */
final class HistoryRun {
  private static final Duration FAULTS = Duration.ofSeconds(15);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CLIENT_PAUSE = Duration.ofMillis(1_500);
  private static final Duration LEASE_TTL = Duration.ofSeconds(3);
  private static final Duration LEASE_SLACK = Duration.ofSeconds(5);

  /** A burst takes about this long, and the fault is injected at any moment of it. */
  private static final Duration BURST = Duration.ofMillis(10);

  private static final int BURST_STEPS = 2;
  private static final int RESPONSES_WITHOUT_FAULTS = 20;

  private final Recorder recorder = new Recorder();
  private final WholeWatches wholeWatches = new WholeWatches(recorder, CLIENT_PAUSE);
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

    recorder.disturb("faults", () -> injectFaults(cluster));
    awaitResponses();
    stopClients();
    new Ending(members, recorder, wholeWatches, SimulatedCluster.RECOVERY_TIME).conclude("healed");

    return new HistoryChecker(LEASE_SLACK).check(recorder.history());
  }

  private void injectFaults(SimulatedCluster cluster) {
    if (plan.fillsLogMemory()) {
      LogFiller.fill(simulation, cluster);
      // A restart after another fault would free that memory.
      simulation.sleep(Duration.ofMillis(simulation.random().nextInt(4_000)));
      cluster.heal();
      cluster.awaitHealthy();
    }
    TimedFaults.inject(cluster, FAULTS, this::inBurst);
  }

  private void inBurst(Runnable change) {
    traffic.burst(BURST_STEPS);
    simulation.sleep(Duration.ofNanos(simulation.random().nextLong(BURST.toNanos())));
    change.run();
  }

  /** The checker excuses any wait that overlaps with a fault, so a lost wake-up shows only here. */
  private void stopClients() throws InterruptedException {
    Duration start = simulation.elapsed();
    traffic.stop();
    assertThat(simulation.elapsed().minus(start))
        .as("time until all clients have finished")
        .isLessThan(SimulatedCluster.RECOVERY_TIME);
  }

  private void awaitResponses() {
    int enough = recorder.responded() + RESPONSES_WITHOUT_FAULTS;
    Duration deadline = simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    while (recorder.responded() < enough) {
      assertThat(simulation.elapsed()).as("clients get responses").isLessThan(deadline);
      traffic.burst(BURST_STEPS);
      simulation.sleep(Duration.ofMillis(200));
    }
  }
}
