package io.replistore.raft.fault;

import static java.util.Map.entry;
import static org.awaitility.Awaitility.await;

import io.replistore.history.History;
import io.replistore.history.HistoryChecker;
import io.replistore.history.Report;
import io.replistore.history.traffic.Ending;
import io.replistore.history.traffic.Recorder;
import io.replistore.history.traffic.Traffic;
import io.replistore.history.traffic.TrafficOptions;
import io.replistore.history.traffic.WholeWatches;
import io.replistore.history.traffic.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Clients at work while things are done to the members; then these are left alone, must come to the
 * same state, and all that clients saw is checked.
 */
final class FaultRun {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration LEASE_SLACK = Duration.ofSeconds(30);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

  private static final int PROGRESS_OPERATIONS = 80;

  private static final Map<Workload, Integer> CLIENTS =
      Map.ofEntries(
          entry(Workload.REGISTER, 3),
          entry(Workload.TXN, 2),
          entry(Workload.APPEND, 1),
          entry(Workload.BANK, 2),
          entry(Workload.STM, 2),
          entry(Workload.KEY_SPACE, 2),
          entry(Workload.READS, 2),
          entry(Workload.WATCH, 1),
          entry(Workload.COMPACT, 1),
          entry(Workload.BACKUP, 1),
          entry(Workload.LEASE, 2),
          entry(Workload.LOCK, 3),
          entry(Workload.ELECTION, 2));

  private final long seed;
  private final Plan plan;
  private final Recorder recorder = new Recorder();
  private final WholeWatches wholeWatches = new WholeWatches(recorder);

  /**
   * How long a run is.
   *
   * @param faults how many
   * @param lasting how long each lasts, on average, and how long nothing is done after it
   * @param pause how long a client waits between two requests, on average
   * @param leaseTtl the shortest time to live of leases
   * @param restart whether all are ended and opened again in the end, when nobody writes
   */
  record Plan(int faults, Duration lasting, Duration pause, Duration leaseTtl, boolean restart) {}

  FaultRun(long seed, Plan plan) {
    this.seed = seed;
    this.plan = plan;
  }

  Recorder recorder() {
    return recorder;
  }

  WholeWatches wholeWatches() {
    return wholeWatches;
  }

  /** Runs on a cluster that tells this run's watches of each member that it opens. */
  Report on(Function<FaultRun, FaultCluster> opener) throws InterruptedException {
    Random random = new Random(seed);
    try (FaultCluster cluster = opener.apply(this)) {
      Ending ending = new Ending(cluster, recorder, wholeWatches, TIMEOUT);
      TrafficOptions options =
          new TrafficOptions(seed, REQUEST_TIMEOUT, plan.pause(), plan.leaseTtl());
      Traffic traffic = new Traffic(cluster, recorder, wholeWatches, options);
      CLIENTS.forEach(traffic::start);
      try {
        awaitProgress();
        injectFaults(cluster, random);
      } finally {
        recorder.disturb("heal", cluster::heal);
        traffic.stop();
      }
      ending.conclude("healed");
      if (plan.restart()) {
        cluster.restartAll();
        ending.conclude("restarted");
      }
    }
    History history = recorder.history();
    return new HistoryChecker(LEASE_SLACK).check(history);
  }

  /** Each kind once, in any order, before one comes again. */
  private void injectFaults(FaultCluster cluster, Random random) {
    List<Fault> bag = new ArrayList<>();
    for (int i = 0; i < plan.faults(); i++) {
      if (bag.isEmpty()) {
        bag.addAll(cluster.faults());
        Collections.shuffle(bag, random);
      }
      Fault fault = bag.remove(0);
      recorder.disturb(
          fault.name(),
          () -> {
            fault.inject().accept(random);
            pause(random);
            cluster.heal();
          });
      awaitProgress();
      pause(random);
    }
  }

  /** Members that are left alone serve, on however slow a machine. */
  private void awaitProgress() {
    int enough = recorder.responded() + PROGRESS_OPERATIONS;
    await("operations that are answered")
        .atMost(TIMEOUT)
        .until(() -> recorder.responded() >= enough);
  }

  private void pause(Random random) {
    LockSupport.parkNanos((long) (plan.lasting().toNanos() * (0.5 + random.nextDouble())));
  }
}
