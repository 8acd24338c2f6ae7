package io.replistore.simulator;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

@Simulated(seeds = 5)
class SimulatedProcessTest {
  private static final Duration A_WHILE = Duration.ofMillis(10_500);

  private final AtomicInteger ticks = new AtomicInteger();

  private void tick(ScheduledExecutorService timer) {
    var _ = timer.scheduleWithFixedDelay(ticks::incrementAndGet, 1, 1, SECONDS);
  }

  @Test
  void kill_runsNoCatchOrFinallyBlock(Simulation simulation) {
    List<String> ran = new CopyOnWriteArrayList<>();
    SimulatedProcess process =
        simulation.process(
            "p",
            self -> {
              try {
                synchronized (this) {
                  ran.add("body");
                  Thread.sleep(60_000);
                }
              } catch (Throwable e) {
                ran.add("catch");
              } finally {
                ran.add("finally");
              }
            });
    simulation.sleep(A_WHILE);

    process.kill();

    synchronized (this) {
      assertThat(ran).containsExactly("body");
    }
    assertThat(process.isUp()).isFalse();
  }

  @Test
  void kill_poolFirstUsedByTheTest_endsItsThreads(Simulation simulation) {
    CompletableFuture<ScheduledExecutorService> pool = new CompletableFuture<>();
    SimulatedProcess process =
        simulation.process("p", self -> pool.complete(Executors.newScheduledThreadPool(1)));
    tick(pool.join());
    simulation.sleep(A_WHILE);

    process.kill();
    simulation.sleep(A_WHILE);

    assertThat(ticks).hasValue(10);
  }

  @Test
  void kill_consumerOfASharedQueue_leavesItUsable(Simulation simulation) {
    BlockingQueue<Integer> queue = new LinkedBlockingQueue<>();
    SimulatedProcess process = simulation.process("p", self -> ticks.set(queue.take()));
    simulation.sleep(A_WHILE);
    process.kill();
    process.restart();
    simulation.sleep(A_WHILE);

    queue.add(7);
    simulation.sleep(A_WHILE);

    assertThat(ticks).hasValue(7);
  }

  @Test
  void kill_threadNeverWaits_endsIt(Simulation simulation) {
    SimulatedProcess process =
        simulation.process(
            "p",
            self -> {
              while (ticks.incrementAndGet() > 0) {}
            });
    while (ticks.get() == 0) {
      Thread.onSpinWait();
    }

    process.kill();
    int last = ticks.get();
    simulation.sleep(A_WHILE);

    assertThat(ticks).hasValue(last);
  }

  @Test
  void pause_stopsTheApplicationsThreadsUntilResume(Simulation simulation) {
    SimulatedProcess process =
        simulation.process("p", self -> tick(Executors.newScheduledThreadPool(1)));
    simulation.sleep(A_WHILE);

    process.pause();
    simulation.sleep(A_WHILE);
    assertThat(ticks).hasValue(10);

    process.resume();
    simulation.sleep(A_WHILE);
    assertThat(ticks).hasValue(21);
  }

  @Test
  void pause_betweenTwoSteps_stopsTheThreadThere(Simulation simulation) {
    SimulatedProcess process =
        simulation.process(
            "p",
            self -> {
              simulation.stallAfter(10, Duration.ofSeconds(20));
              while (ticks.incrementAndGet() < 100) {}
            });
    simulation.sleep(A_WHILE);

    process.pause();
    simulation.sleep(A_WHILE);

    assertThat(ticks).hasValue(10);
  }

  @Test
  void kill_threadHoldsALockOfTheTest_letsItFinishFirst(Simulation simulation) {
    ReentrantLock lock = new ReentrantLock();
    SimulatedProcess process =
        simulation.process(
            "p",
            self -> {
              lock.lock();
              try {
                simulation.stallAfter(10, Duration.ofSeconds(20));
                while (ticks.incrementAndGet() < 100) {}
              } finally {
                lock.unlock();
              }
              ticks.set(0);
            });
    simulation.sleep(A_WHILE);

    process.kill();

    assertThat(lock.isLocked()).isFalse();
    assertThat(ticks).hasValue(100);
  }

  @Test
  void call_processIsKilledMeanwhile_throws(Simulation simulation) {
    SimulatedProcess process = simulation.process("p", self -> {});
    var _ = Executors.newScheduledThreadPool(1).schedule(process::kill, 1, SECONDS);

    assertThatThrownBy(() -> process.call(new CompletableFuture<>()::get))
        .isInstanceOf(ProcessDownException.class)
        .hasMessage("process p has ended during the call");
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void skewClock_affectsOnlyThatProcess(Simulation simulation) {
    SimulatedProcess process = simulation.process("p", self -> {});

    process.skewClock(Duration.ofHours(3));

    assertThat(Duration.between(Instant.now(), process.call(Instant::now)).toHours()).isEqualTo(3);
  }

  @Test
  void stallThreads_delaysWorkThatNeverWaits(Simulation simulation) {
    SimulatedProcess process = simulation.process("p", self -> {});
    process.stallThreads(Duration.ofSeconds(5));

    while (ticks.get() < 200_000) {
      process.call(() -> ticks.incrementAndGet());
    }

    assertThat(simulation.elapsed()).isGreaterThan(Duration.ofSeconds(5));
  }

  private static Path write(SimulatedProcess process, String text) {
    Path file = process.disk().directory().resolve("file");
    return process.call(() -> {
      DurableFiles.replace(file, text.getBytes("UTF-8"));
      return file;
    });
  }

  @Test
  void disk_fullOrFailing_failsWritesUntilHealed(Simulation simulation) {
    SimulatedProcess process = simulation.process("p", self -> {});

    process.disk().fill();
    assertThatThrownBy(() -> write(process, "1")).hasRootCauseMessage("No space left on device");
    process.disk().fail();
    assertThatThrownBy(() -> write(process, "2")).hasRootCauseInstanceOf(IOException.class);
    process.disk().heal();

    assertThat(write(process, "3")).hasContent("3");
  }

  @Test
  void disk_slow_delaysSyncs(Simulation simulation) {
    SimulatedProcess process = simulation.process("p", self -> {});
    process.disk().slowDown(Duration.ofSeconds(2));

    for (int i = 0; i < 10; i++) {
      write(process, "" + i);
    }

    assertThat(simulation.elapsed()).isGreaterThan(Duration.ofSeconds(5));
  }

  @Test
  void disk_rolledBackAndLost(Simulation simulation) {
    SimulatedProcess process = simulation.process("p", self -> {});
    Path file = write(process, "old");
    assertThatThrownBy(process.disk()::takeSnapshot).hasMessage("process p is up; kill it first");
    process.kill();
    process.disk().takeSnapshot();
    process.restart();
    write(process, "new");
    process.kill();

    process.disk().rollBack();
    assertThat(file).hasContent("old");
    process.disk().lose();
    assertThat(Files.exists(file)).isFalse();
  }

  @Test
  void process_nameInUseOrAPath_isRejected(Simulation simulation) {
    simulation.process("p", self -> {});

    for (String name : List.of("p", "../p", "")) {
      assertThatThrownBy(() -> simulation.process(name, self -> {}))
          .isInstanceOf(InvalidArgumentException.class);
    }
  }
}
