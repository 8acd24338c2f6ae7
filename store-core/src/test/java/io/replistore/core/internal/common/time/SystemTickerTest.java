package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SystemTickerTest {
  private final SystemTicker ticker = new SystemTicker("test-ticker");

  @AfterEach
  void close() {
    ticker.close();
  }

  /** The task may have been about to schedule its next run. */
  @Test
  void schedule_taskThrowsError_stopsTheStore() {
    ThreadFailures failures = new ThreadFailures();
    CompletableFuture<Throwable> stopped = new CompletableFuture<>();
    failures.stopBy(stopped::complete);
    OutOfMemoryError error = new OutOfMemoryError("on purpose");
    try (SystemTicker clock = failures.whileOpening(() -> new SystemTicker("failing-ticker"))) {
      clock.schedule(
          Duration.ZERO,
          () -> {
            throw error;
          });

      assertThat(stopped.orTimeout(30, TimeUnit.SECONDS).join()).isSameAs(error);
    }
  }

  @Test
  void schedule_delay_runsOnTheDaemonThreadAndNotEarly() {
    long before = ticker.nanos();
    CompletableFuture<Long> at = new CompletableFuture<>();
    CompletableFuture<Thread> on = new CompletableFuture<>();
    ticker.schedule(Duration.ofMillis(5), () -> complete(at, on));
    assertThat(at.join() - before).isGreaterThanOrEqualTo(5_000_000);
    assertThat(on.join().getName()).isEqualTo("test-ticker");
    assertThat(on.join().isDaemon()).isTrue();
  }

  @Test
  void schedule_severalTasks_runInTheOrderOfTheirTimes() {
    List<String> ran = new CopyOnWriteArrayList<>();
    CompletableFuture<String> done = new CompletableFuture<>();
    ticker.schedule(Duration.ofHours(1), () -> ran.add("later"));
    ticker.schedule(Duration.ofMillis(1), () -> ran.add("sooner"));
    ticker.schedule(Duration.ofMillis(2), () -> done.complete("yes"));
    done.orTimeout(30, TimeUnit.SECONDS).join();
    assertThat(ran).containsExactly("sooner");
  }

  @Test
  void schedule_taskThrows_othersStillRun() {
    CompletableFuture<String> ran = new CompletableFuture<>();
    ticker.schedule(
        Duration.ZERO,
        () -> {
          throw new IllegalStateException("expected by this test");
        });
    ticker.schedule(
        Duration.ZERO,
        () -> {
          throw new AssertionError("expected by this test");
        });
    ticker.schedule(Duration.ZERO, () -> ran.complete("yes"));
    assertThat(ran.join()).isEqualTo("yes");
  }

  @Test
  void cancel_beforeItsTime_doesNotRun() {
    List<String> ran = new CopyOnWriteArrayList<>();
    CountDownLatch begin = holdTheThread();
    Ticker.Timer timer = ticker.schedule(Duration.ZERO, () -> ran.add("cancelled"));
    CompletableFuture<String> after = new CompletableFuture<>();
    ticker.schedule(Duration.ZERO, () -> after.complete("yes"));
    timer.cancel();
    begin.countDown();
    after.join();
    assertThat(ran).isEmpty();
  }

  @Test
  void schedule_hugeDelay_doesNotOverflow() {
    List<String> ran = new CopyOnWriteArrayList<>();
    ticker.schedule(Duration.ofSeconds(9_000_000_000L), () -> ran.add("far"));
    ticker.schedule(Duration.ofSeconds(Long.MAX_VALUE), () -> ran.add("never"));
    CompletableFuture<String> soon = new CompletableFuture<>();
    ticker.schedule(Duration.ofMillis(1), () -> soon.complete("yes"));
    soon.join();
    assertThat(ran).isEmpty();
  }

  @Test
  void close_taskIsRunning_waitsForItWithoutInterruptingIt() throws InterruptedException {
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    CountDownLatch begin = new CountDownLatch(1);
    ticker.schedule(
        Duration.ZERO,
        () -> {
          thread.complete(Thread.currentThread());
          interrupted.complete(isInterruptedWhileWaiting(begin));
        });
    thread.join();
    Thread closer = new Thread(ticker::close);
    closer.start();
    assertThat(interrupted).isNotDone();
    begin.countDown();
    closer.join();
    assertThat(interrupted).isCompletedWithValue(false);
    thread.join().join();
    assertThat(thread.join().isAlive()).isFalse();
  }

  @Test
  void close_callerIsInterrupted_staysInterrupted() {
    ticker.schedule(Duration.ZERO, () -> {});
    Thread.currentThread().interrupt();
    ticker.close();
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void close_fromATask_returns() {
    CompletableFuture<String> closed = new CompletableFuture<>();
    ticker.schedule(
        Duration.ZERO,
        () -> {
          ticker.close();
          closed.complete("yes");
        });
    assertThat(closed.join()).isEqualTo("yes");
  }

  @Test
  void schedule_afterClose_neverRuns() {
    List<String> ran = new CopyOnWriteArrayList<>();
    ticker.schedule(Duration.ofHours(1), () -> ran.add("delayed"));
    ticker.close();
    ticker.schedule(Duration.ZERO, () -> ran.add("late")).cancel();
    ticker.schedule(Duration.ZERO, () -> ran.add("late"));
    ticker.close();
    assertThat(ran).isEmpty();
  }

  /** Keeps tasks from running until the latch is counted down. */
  private CountDownLatch holdTheThread() {
    CountDownLatch latch = new CountDownLatch(1);
    ticker.schedule(Duration.ZERO, () -> isInterruptedWhileWaiting(latch));
    return latch;
  }

  private static boolean isInterruptedWhileWaiting(CountDownLatch latch) {
    try {
      latch.await();
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }

  private void complete(CompletableFuture<Long> at, CompletableFuture<Thread> on) {
    at.complete(ticker.nanos());
    on.complete(Thread.currentThread());
  }
}
