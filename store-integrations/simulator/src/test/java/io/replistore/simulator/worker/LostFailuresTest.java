package io.replistore.simulator.worker;

import static io.replistore.simulator.worker.BrokenPrograms.WHILE;
import static io.replistore.simulator.worker.BrokenPrograms.everySecond;
import static io.replistore.simulator.worker.BrokenPrograms.violate;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A failure that does not reach the test fails the seed, and one that the test handles does not.
 */
@NeedsProcesses
class LostFailuresTest {
  private static void run(String method) {
    String id =
        "[engine:junit-jupiter]/[class:%s]/[method:%s(%s)]"
            .formatted(BrokenPrograms.class.getName(), method, Simulation.class.getName());
    new Campaign(new Campaign.Test(id, BrokenPrograms.class, method, 1, 2)).run();
  }

  @ParameterizedTest
  @CsvSource({
    "listener, violated; it was caught by io.replistore.",
    "stageOfAFailedFuture, violated; it was caught by java.util.concurrent.CompletableFuture",
    "wrappedInATask, violated; the result of its task never reached the test",
    "periodicJob, \"x\"; that has ended its periodic job",
    "crashLoop, process a is in a crash loop",
    "javaAssert, violated"
  })
  void run_brokenProgram_failsTheSeed(String method, String message) {
    assertThatThrownBy(() -> run(method)).hasMessageContaining(message);
  }

  @Test
  void run_lostAssertion_isReportedAtItsOwnTime() {
    assertThatThrownBy(() -> run("forkJoinTask"))
        .hasMessageStartingWith("seed 1 failed at 0.")
        .hasMessageNotContaining("long after it")
        .hasRootCauseMessage("violated");
  }

  private static void catchOnPurpose() {
    AtomicInteger attempts = new AtomicInteger();
    await().untilAsserted(() -> assertThat(attempts.incrementAndGet()).isEqualTo(3));
    assertThrows(AssertionError.class, BrokenPrograms::violate);
    assertThatThrownBy(() -> assertSoftly(softly -> softly.assertThat(1).isZero()))
        .isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> IntStream.range(0, 8).parallel().forEach(i -> violate()))
        .isInstanceOf(AssertionError.class);
    assertThatThrownBy(new ForkJoinPool(1).submit(BrokenPrograms::violate)::get)
        .hasRootCauseMessage("violated");
    while (true) {
      try {
        assertThat(attempts.incrementAndGet()).isEqualTo(6);
        return;
      } catch (Throwable e) {
        assertThat(attempts).hasValueLessThan(6);
      }
    }
  }

  @Simulated(seeds = 3)
  void assertion_caughtOnPurpose_passes(Simulation simulation) {
    catchOnPurpose();
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    simulation.process(
        "p",
        self -> {
          catchOnPurpose();
          done.complete(true);
        });
    assertThat(done.join()).isTrue();
  }

  @Simulated(seeds = 1)
  void periodicJob_failureIsRead_passes() {
    assertThrows(ExecutionException.class, everySecond(() -> Integer.parseInt("x"))::get);
  }

  @Simulated(seeds = 1)
  void periodicJob_failsDuringShutdown_passes(Simulation simulation) {
    ScheduledExecutorService executor = Executors.newScheduledThreadPool(1);
    Future<?> job =
        everySecond(
            executor,
            () -> {
              simulation.sleep(WHILE);
              throw new IllegalStateException();
            });
    simulation.sleep(WHILE);
    executor.shutdown();
    await().until(job::isDone);
  }

  @Simulated(seeds = 1)
  void periodicJob_failsOnItsClosedStore_passes(Simulation simulation) {
    CompletableFuture<Future<?>> job = new CompletableFuture<>();
    simulation.cluster(o ->
        o.size(1)
            .application(store -> {
              simulation.sleep(WHILE);
              job.complete(everySecond(() -> store.kv().put("/k", "v")));
              store.close();
            }));
    await().until(job.join()::isDone);
  }

  @Simulated(seeds = 1)
  void awaitHealthy_processHasExitedOnce_passes(Simulation simulation) {
    AtomicInteger starts = new AtomicInteger();
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.size(1)
                .application(store -> {
                  simulation.sleep(WHILE);
                  if (starts.incrementAndGet() == 1) {
                    throw StoreException.unexpected("a fault", null);
                  }
                }));
    await().until(() -> !cluster.member("a").isUp());

    cluster.awaitHealthy();

    assertThat(starts).hasValue(2);
  }
}
