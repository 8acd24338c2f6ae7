package io.replistore.simulator;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.scheduler.Schedulers;

/** Pools that the whole JVM shares work in each process and each seed. */
@Simulated(seeds = 3)
class SharedPoolsTest {
  private static final ForkJoinPool POOL = new ForkJoinPool(2);
  private static final Timer TIMER = new Timer(true);

  /** A task ends with the process that has submitted it, and the next process can submit more. */
  private static void assertBelongsToProcess(Executor executor) {
    Simulation simulation = Simulation.current();
    AtomicInteger finished = new AtomicInteger();
    Runnable task =
        () -> {
          simulation.sleep(Duration.ofSeconds(2));
          finished.incrementAndGet();
        };
    SimulatedProcess process = simulation.process("p", self -> executor.execute(task));
    simulation.sleep(Duration.ofSeconds(1));
    process.kill();
    process.restart();
    simulation.sleep(Duration.ofSeconds(10));

    assertThat(finished).hasValue(1);
  }

  @Test
  void commonPool_belongsToTheProcess() {
    assertBelongsToProcess(task -> ForkJoinPool.commonPool().submit(task).quietlyJoin());
  }

  @Test
  void staticForkJoinPool_belongsToTheProcess() {
    assertBelongsToProcess(POOL);
  }

  @Test
  void reactorScheduler_belongsToTheProcess() {
    assertBelongsToProcess(task -> Schedulers.boundedElastic().schedule(task));
  }

  @Test
  void staticTimer_belongsToTheProcess() {
    assertBelongsToProcess(task ->
        TIMER.schedule(
            new TimerTask() {
              @Override
              public void run() {
                task.run();
              }
            },
            0));
  }

  @Test
  void staticForkJoinPool_shutDown_worksInTheNextSeed() throws Exception {
    assertThat(POOL.submit(() -> 1).get()).isEqualTo(1);
    POOL.shutdown();
    assertThat(POOL.awaitTermination(1, SECONDS)).isTrue();
  }

  @Test
  void parallelStream_usesSeveralThreads(Simulation simulation) {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    IntStream.range(0, 8)
        .parallel()
        .forEach(i -> {
          simulation.sleep(Duration.ofSeconds(1));
          threads.add(Thread.currentThread());
        });

    assertThat(threads).hasSizeGreaterThan(1);
  }

  @Test
  @Timeout(600)
  void timeout_countsRealTime(Simulation simulation) throws InterruptedException {
    Thread.sleep(601_000);

    assertThat(simulation.elapsed()).isGreaterThan(Duration.ofSeconds(600));
  }
}
