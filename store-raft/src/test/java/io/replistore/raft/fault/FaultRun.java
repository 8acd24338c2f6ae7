package io.replistore.raft.fault;

import static java.util.Map.entry;
import static org.awaitility.Awaitility.await;

import io.replistore.history.History;
import io.replistore.history.HistoryChecker;
import io.replistore.history.Neighbors;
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
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs clients while faults are injected. Afterwards the members must converge, and the history is
 * checked.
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
  private final Random random;
  private Traffic traffic;

  /**
   * The length of a run.
   *
   * @param faults the number of faults
   * @param lasting the mean duration of a fault, and of the pause after it
   * @param pause the mean time between two requests of a client
   * @param leaseTtl the minimum TTL of leases
   * @param restart whether all members are restarted at the end, after the writes have stopped
   */
  record Plan(int faults, Duration lasting, Duration pause, Duration leaseTtl, boolean restart) {}

  FaultRun(long seed, Plan plan) {
    this.seed = seed;
    this.plan = plan;
    this.random = new Random(seed);
  }

  Recorder recorder() {
    return recorder;
  }

  WholeWatches wholeWatches() {
    return wholeWatches;
  }

  /** Runs on a cluster that notifies this run's watches of each member that it opens. */
  Report on(Function<FaultRun, FaultCluster> opener) throws InterruptedException {
    return on(opener, Neighbors.NONE, this::injectFaults);
  }

  /** Runs {@code script} instead of the plan's random faults. */
  <C extends FaultCluster> Report on(
      Function<FaultRun, C> opener, Neighbors neighbors, Consumer<C> script)
      throws InterruptedException {
    try (C cluster = opener.apply(this)) {
      Ending ending = new Ending(cluster, recorder, wholeWatches, TIMEOUT);
      TrafficOptions options =
          new TrafficOptions(seed, REQUEST_TIMEOUT, plan.pause(), plan.leaseTtl());
      traffic = new Traffic(cluster, recorder, wholeWatches, options);
      CLIENTS.forEach(traffic::start);
      try {
        awaitProgress();
        script.accept(cluster);
      } finally {
        recorder.disturb("heal", cluster::heal);
        traffic.stop();
      }
      ending.conclude("healed", neighbors);
      if (plan.restart()) {
        cluster.restartAll();
        ending.conclude("restarted", neighbors);
      }
    }
    History history = recorder.history();
    return new HistoryChecker(LEASE_SLACK, neighbors).check(history);
  }

  /** Injects each kind once, in random order, before repeating any. */
  private void injectFaults(FaultCluster cluster) {
    List<Fault> bag = new ArrayList<>();
    for (int i = 0; i < plan.faults(); i++) {
      if (bag.isEmpty()) {
        bag.addAll(cluster.faults());
        Collections.shuffle(bag, random);
      }
      inject(cluster, bag.remove(0));
    }
  }

  /** Injects a fault, heals it, and waits until the members serve requests. */
  void inject(FaultCluster cluster, Fault fault) {
    recorder.disturb(
        fault.name(),
        () -> {
          fault.inject().accept(random);
          pause();
          cluster.heal();
        });
    awaitProgress();
    pause();
  }

  /** Retains the history that is written during {@code action}, as incremental backups need. */
  void withoutCompaction(Runnable action) {
    traffic.withoutCompaction(action);
  }

  /** Without faults the members must serve requests, however slow the machine is. */
  void awaitProgress() {
    int enough = recorder.responded() + PROGRESS_OPERATIONS;
    await("successful operations").atMost(TIMEOUT).until(() -> recorder.responded() >= enough);
  }

  private void pause() {
    LockSupport.parkNanos((long) (plan.lasting().toNanos() * (0.5 + random.nextDouble())));
  }
}
