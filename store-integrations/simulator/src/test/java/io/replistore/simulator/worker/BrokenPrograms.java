package io.replistore.simulator.worker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/** Simulated tests whose failures do not reach the test's thread. Each of them must fail. */
final class BrokenPrograms {
  static final Duration WHILE = Duration.ofSeconds(3);

  static void violate() {
    throw new AssertionError("violated");
  }

  static Future<?> everySecond(ScheduledExecutorService executor, Runnable job) {
    return executor.scheduleWithFixedDelay(job, 1, 1, SECONDS);
  }

  static Future<?> everySecond(Runnable job) {
    return everySecond(Executors.newScheduledThreadPool(1), job);
  }

  @Simulated
  void listener(Simulation simulation) {
    SimulatedMember member = simulation.cluster(o -> o.size(1)).leader();
    var _ = member.store().watch().key("/k", signal -> violate());
    member.store().kv().put("/k", "v");
    simulation.sleep(WHILE);
  }

  @Simulated
  void forkJoinTask(Simulation simulation) {
    var _ = new ForkJoinPool(1).submit(BrokenPrograms::violate);
    simulation.sleep(WHILE);
    simulation.note("long after it");
  }

  @Simulated
  void stageOfAFailedFuture(Simulation simulation) {
    var _ =
        CompletableFuture.failedFuture(new IllegalStateException())
            .whenComplete((result, failure) -> violate());
  }

  @Simulated
  void wrappedInATask(Simulation simulation) {
    var _ =
        Executors.newCachedThreadPool()
            .submit(() -> await().atMost(WHILE).untilAsserted(BrokenPrograms::violate));
    simulation.sleep(WHILE.multipliedBy(2));
  }

  @Simulated
  void periodicJob(Simulation simulation) {
    simulation.process("p", self -> everySecond(() -> Integer.parseInt("x")));
    simulation.sleep(WHILE);
  }

  @Simulated
  void crashLoop(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.size(1)
                .application(store -> {
                  simulation.sleep(WHILE);
                  store.kv().put("", "v");
                }));
    simulation.sleep(WHILE.multipliedBy(2));
    cluster.awaitHealthy();
  }

  @Simulated
  void javaAssert(Simulation simulation) {
    assert simulation.seed() < 0 : "violated";
  }
}
