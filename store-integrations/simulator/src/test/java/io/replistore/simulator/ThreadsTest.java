package io.replistore.simulator;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK's threads, monitors, timers and clocks behave as usual, in simulated time. */
@Simulated(seeds = 5)
class ThreadsTest {
  private final List<Integer> items = new ArrayList<>();
  private Simulation simulation;

  @BeforeEach
  void begin(Simulation current) {
    simulation = current;
  }

  private void assertElapsed(Duration expected) {
    assertThat(simulation.elapsed()).isBetween(expected, expected.plusSeconds(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  void sleep_minutes_advancesAllClocks(int minutes) throws InterruptedException {
    LongSupplier nanos = System::nanoTime;
    long before = nanos.getAsLong();

    MINUTES.sleep(minutes);

    Instant expected = Instant.parse("2030-01-01T00:00:00Z").plusSeconds(60L * minutes);
    assertThat(Duration.ofNanos(nanos.getAsLong() - before).toMinutes()).isEqualTo(minutes);
    assertThat(
            List.of(
                Instant.now(),
                new Date().toInstant(),
                Instant.ofEpochMilli(System.currentTimeMillis())))
        .allSatisfy(now -> assertThat(now).isBetween(expected, expected.plusSeconds(1)));
    assertThat(LocalDate.now(ZoneOffset.UTC)).isEqualTo("2030-01-01");
  }

  private synchronized void produce(int item) {
    items.add(item);
    notifyAll();
  }

  @Test
  void monitor_producersAndConsumer_transfersAllItems() throws InterruptedException {
    IntStream.range(0, 20).forEach(item -> new Thread(() -> produce(item)).start());

    synchronized (this) {
      while (items.size() < 20) {
        wait();
      }
      assertThat(Thread.holdsLock(this)).isTrue();
    }

    assertThat(items).doesNotHaveDuplicates();
    assertThatThrownBy(this::notify).isInstanceOf(IllegalMonitorStateException.class);
  }

  @Test
  void interrupt_sleepingThread_wakesIt() throws InterruptedException {
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    Thread sleeper =
        new Thread() {
          @Override
          public void run() {
            try {
              sleep(HOURS.toMillis(5));
            } catch (InterruptedException e) {
              thrown.complete(e);
            }
          }
        };
    sleeper.start();
    sleeper.join(2_000);
    assertThat(sleeper.getState()).isEqualTo(Thread.State.TIMED_WAITING);

    sleeper.interrupt();
    sleeper.join();

    assertThat(thrown).isCompleted();
    assertThat(sleeper.isAlive()).isFalse();
    assertElapsed(Duration.ofSeconds(2));
  }

  @Test
  void timers_ofTheJdk_fireInSimulatedTime() throws Exception {
    CountDownLatch fired = new CountDownLatch(3);
    var _ = Executors.newScheduledThreadPool(1).schedule(fired::countDown, 1, MINUTES);
    CompletableFuture.delayedExecutor(2, MINUTES).execute(fired::countDown);
    new Timer()
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                fired.countDown();
              }
            },
            MINUTES.toMillis(3));

    fired.await();
    assertElapsed(Duration.ofMinutes(3));
    assertThatThrownBy(() -> new CompletableFuture<>().orTimeout(60, SECONDS).join())
        .hasCauseInstanceOf(TimeoutException.class);
    assertElapsed(Duration.ofMinutes(4));
  }

  private int afterAMinute(int result) {
    simulation.sleep(Duration.ofMinutes(1));
    return result;
  }

  @Test
  void forkJoin_commonAndOwnPool_areSimulated() throws Exception {
    assertThat(CompletableFuture.supplyAsync(() -> afterAMinute(1)).get()).isEqualTo(1);
    assertThat(new ForkJoinPool(2).submit(() -> afterAMinute(2)).get()).isEqualTo(2);
    assertThat(IntStream.range(0, 1_000).parallel().sum()).isEqualTo(499_500);
    assertElapsed(Duration.ofMinutes(2));
  }

  @Test
  void virtualThreads_areSimulated() throws Exception {
    ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    assertThat(executor.submit(() -> afterAMinute(1)).get()).isEqualTo(1);
    assertElapsed(Duration.ofMinutes(1));
  }

  @Test
  void scopedValueAndPatternSwitch_workAcrossAWait() {
    ScopedValue<Object> bound = ScopedValue.newInstance();

    int result =
        ScopedValue.where(bound, 1)
            .call(() ->
                switch (bound.get()) {
                  case Integer number -> afterAMinute(number) + (Integer) bound.get();
                  default -> 0;
                });

    assertThat(result).isEqualTo(2);
    assertElapsed(Duration.ofMinutes(1));
  }

  @Test
  void spinLoop_waitsForASleepingThread_ends() {
    AtomicInteger flag = new AtomicInteger();
    var _ = Executors.newScheduledThreadPool(1).schedule(flag::incrementAndGet, 1, SECONDS);

    while (flag.get() == 0) {
      Thread.onSpinWait();
    }

    assertElapsed(Duration.ofSeconds(1));
  }
}
