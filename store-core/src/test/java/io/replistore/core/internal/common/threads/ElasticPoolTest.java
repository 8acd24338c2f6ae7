package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How other tasks progress when some block their threads, on a manual clock. */
class ElasticPoolTest {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final ManualTicker ticker = new ManualTicker();
  private final List<LongCall> reports = new CopyOnWriteArrayList<>();
  private final ElasticPool pool = new ElasticPool("pool-test", 2, ticker, () -> {}, reports::add);
  private final CountDownLatch resume = new CountDownLatch(1);
  private final AtomicInteger blocked = new AtomicInteger();

  @AfterEach
  void close() {
    resume.countDown();
    pool.close(Deadline.inRealTime(Duration.ofSeconds(30)));
    assertThat(pool.isTerminated()).isTrue();
  }

  private void block(int tasks) {
    for (int i = 0; i < tasks; i++) {
      pool.execute(() -> {
        blocked.incrementAndGet();
        awaitUninterruptibly(resume);
      });
    }
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean isWaiting(Thread thread) {
    return thread.getState() == Thread.State.WAITING;
  }

  private void advanceUntil(BooleanSupplier isReached) {
    await()
        .until(() -> {
          ticker.advance(POLL_INTERVAL);
          return isReached.getAsBoolean();
        });
  }

  private boolean isInterruptedAfterACallThatWas() {
    Thread.currentThread().interrupt();
    CallTracker.begin(this);
    return Thread.interrupted();
  }

  @Test
  void begin_lastCallLeftAnInterrupt_clearsIt() {
    CompletableFuture<Boolean> next =
        CompletableFuture.supplyAsync(this::isInterruptedAfterACallThatWas, pool);

    assertThat(next.join()).isFalse();
  }

  @Test
  void begin_poolIsShuttingDown_keepsTheInterrupt() {
    CompletableFuture<Boolean> next =
        CompletableFuture.supplyAsync(
            () -> {
              pool.shutdown();
              return isInterruptedAfterACallThatWas();
            },
            pool);

    assertThat(next.join()).isTrue();
  }

  @Test
  void execute_everyThreadIsBlocked_runsOnAnother() {
    block(5);
    CompletableFuture<Void> ran = CompletableFuture.runAsync(() -> {}, pool);

    advanceUntil(ran::isDone);

    assertThat(blocked).hasValue(5);
  }

  /** A thread that waits for a pipe is RUNNABLE, as with a socket. */
  @Test
  void execute_everyThreadWaitsForAChannel_runsOnAnotherAtOnce() throws IOException {
    Pipe pipe = Pipe.open();
    try (Pipe.SourceChannel source = pipe.source();
        Pipe.SinkChannel _ = pipe.sink()) {
      ElasticPool single = new ElasticPool("channel-test", 1, ticker, () -> {});
      var _ = single.submit(() -> source.read(ByteBuffer.allocate(1)));
      await().until(() -> single.workers().stream().anyMatch(t -> isIn(t, "read")));
      CompletableFuture<Void> ran = CompletableFuture.runAsync(() -> {}, single);

      ticker.advance(POLL_INTERVAL.multipliedBy(3));

      single.shutdown();
      assertThat(ran).succeedsWithin(Duration.ofSeconds(30));
    }
  }

  private static boolean isIn(Thread thread, String nativeMethod) {
    return Stream.of(thread.getStackTrace())
        .limit(1)
        .anyMatch(
            frame -> frame.isNativeMethod() && frame.getMethodName().startsWith(nativeMethod));
  }

  /** As a long scan of RocksDB does. */
  @Test
  void execute_threadsComputeInNativeCode_startsNoOther() {
    byte[] input = new byte[1 << 20];
    AtomicBoolean isOver = new AtomicBoolean();
    Runnable compress =
        () -> {
          try (Deflater deflater = new Deflater()) {
            byte[] output = new byte[input.length];
            while (!isOver.get()) {
              deflater.setInput(input);
              deflater.deflate(output);
            }
          }
        };
    for (int i = 0; i < 4; i++) {
      pool.execute(compress);
    }
    try {
      await().until(() -> pool.workers().stream().filter(t -> isIn(t, "deflate")).count() == 2);
      ticker.advance(POLL_INTERVAL.multipliedBy(20));

      assertThat(pool.getCorePoolSize()).isEqualTo(2);
    } finally {
      isOver.set(true);
    }
  }

  @Test
  void execute_threadCreationFails_runsOnAPoolThreadLater() {
    ThreadFactory own = pool.getThreadFactory();
    AtomicInteger failures = new AtomicInteger();
    pool.setThreadFactory(task -> {
      failures.incrementAndGet();
      throw new OutOfMemoryError("unable to create native thread");
    });
    CompletableFuture<Boolean> ran = CompletableFuture.supplyAsync(pool::isInside, pool);
    ticker.advance(POLL_INTERVAL);
    assertThat(ran).isNotDone();
    assertThat(failures).hasValue(2);

    pool.setThreadFactory(own);
    ticker.advance(Duration.ofSeconds(1));

    assertThat(ran.join()).isTrue();
  }

  /** As on a busy machine, where a thread may first run long after it was started. */
  @Test
  void close_threadHasNotBegun_waitsForItsTask() {
    CountDownLatch checked = new CountDownLatch(1);
    ElasticPool late = new ElasticPool("late-test", 1, new CheckedAt(checked), () -> {});
    ThreadFactory own = late.getThreadFactory();
    late.setThreadFactory(task -> {
      Runnable worker = own.newThread(task);
      return new Thread(() -> {
        awaitUninterruptibly(checked);
        worker.run();
      });
    });
    CompletableFuture<Void> ran = CompletableFuture.runAsync(() -> {}, late);

    late.close(Deadline.inRealTime(Duration.ofSeconds(30)));

    assertThat(ran).isDone();
  }

  /** The first task even blocks the only thread until the last one has run. */
  @Test
  void close_tasksStillQueued_runsThem() {
    ElasticPool late = new ElasticPool("late-test", 1, ticker, () -> {});
    CompletableFuture<Void> last = new CompletableFuture<>();
    late.execute(last::join);
    late.execute(() -> last.complete(null));

    late.close(Deadline.inRealTime(Duration.ZERO));

    await().until(last::isDone);
    await().until(late::isTerminated);
  }

  @Test
  void close_interrupted_stillWaits() {
    Thread closing = Thread.currentThread();
    CompletableFuture<Void> sawItWait =
        CompletableFuture.runAsync(
            () -> {
              while (closing.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
              }
            },
            pool);

    closing.interrupt();
    pool.close(Deadline.inRealTime(Duration.ofSeconds(30)));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(sawItWait).isCompleted();
  }

  /** The clock, which the pool reads when it checks its threads. */
  private record CheckedAt(CountDownLatch checked) implements Ticker {
    @Override
    public long nanos() {
      checked.countDown();
      return 0;
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      return () -> {};
    }
  }

  @Test
  void execute_blockedThreadCannotBeReplaced_runsWhenItCan() {
    ThreadFactory own = pool.getThreadFactory();
    block(2);
    await().until(() -> blocked.get() == 2);
    CompletableFuture<Void> ran = CompletableFuture.runAsync(() -> {}, pool);
    pool.setThreadFactory(task -> {
      throw new OutOfMemoryError("unable to create native thread");
    });
    ticker.advance(Duration.ofSeconds(1));
    assertThat(ran).isNotDone();

    pool.setThreadFactory(own);

    advanceUntil(ran::isDone);
  }

  @Test
  void execute_threadsAreBusyWithManyShortCalls_runsOnAnother() {
    AtomicBoolean isOver = new AtomicBoolean();
    for (int i = 0; i < 2; i++) {
      pool.execute(() -> {
        blocked.incrementAndGet();
        while (!isOver.get()) {
          CallTracker.begin(this);
        }
      });
    }
    await().until(() -> blocked.get() == 2);
    CompletableFuture<Void> ran = CompletableFuture.runAsync(() -> {}, pool);

    ticker.advance(Duration.ofSeconds(2));
    await().until(ran::isDone);

    isOver.set(true);
  }

  @Test
  void execute_replacementLimitReached_waitsUntilOneContinues() {
    int threads = 2 + ElasticPool.BLOCKED_MAX;
    block(threads);
    CompletableFuture<Void> ran = CompletableFuture.runAsync(() -> {}, pool);

    advanceUntil(() -> blocked.get() == threads);
    ticker.advance(Duration.ofSeconds(1));

    assertThat(ran).isNotDone();
    assertThat(pool.getPoolSize()).isEqualTo(threads);
    resume.countDown();
    assertThat(ran).succeedsWithin(Duration.ofMinutes(2));
  }

  @Test
  void threads_blockedOnesResume_extraThreadsExit() {
    block(20);
    advanceUntil(() -> blocked.get() == 20);

    resume.countDown();

    advanceUntil(() -> pool.getActiveCount() == 0);
    ticker.advance(Duration.ofSeconds(5));
    await().until(() -> pool.getPoolSize() <= 2);
  }

  @Test
  void call_longRunning_isReportedAgainWhenItsDurationDoubles() {
    block(1);
    advanceUntil(() -> blocked.get() == 1);
    await().until(() -> pool.workers().stream().allMatch(ElasticPoolTest::isWaiting));
    ticker.advance(Duration.ofSeconds(7));

    assertThat(reports).hasSize(1);
    assertThat(reports.get(0).entry()).contains("CountDownLatch.await");
    assertThat(reports.get(0).seconds()).isBetween(5L, 6L);
    assertThat(reports.get(0).thread()).isEqualTo("pool-test-1");
    ticker.advance(Duration.ofSeconds(2));
    assertThat(reports).hasSize(1);
    ticker.advance(Duration.ofSeconds(5));
    assertThat(reports).hasSize(2);
  }

  @Test
  void calls_manyLongRunning_areCountedAfterTheFirst() {
    int calls = 12;
    for (int i = 1; i <= calls; i++) {
      int begun = i;
      block(1);
      await().pollDelay(Duration.ZERO).until(() -> blocked.get() == begun);
      advanceWhileBusy(POLL_INTERVAL);
    }

    long before = ticker.nanos();
    await()
        .pollDelay(Duration.ZERO)
        .until(() -> {
          advanceWhileBusy(Duration.ofMillis(500));
          return reports.stream().mapToInt(report -> 1 + report.others()).sum() >= calls;
        });

    long periods = 1 + (ticker.nanos() - before) / Duration.ofSeconds(5).toNanos();
    assertThat(reports.size()).isLessThanOrEqualTo((int) periods * ElasticPool.REPORTS_MAX);
  }

  /** There is always another task, so the pool checks at its maximum rate. */
  private void advanceWhileBusy(Duration duration) {
    for (long checks = duration.dividedBy(POLL_INTERVAL); checks > 0; checks--) {
      pool.execute(() -> {});
      ticker.advance(POLL_INTERVAL);
    }
  }

  @Test
  void calls_manyShortOnesInOneTask_areNotReported() {
    AtomicInteger calls = new AtomicInteger();
    pool.execute(() -> {
      while (resume.getCount() > 0) {
        CallTracker.begin(this);
        calls.incrementAndGet();
      }
    });

    for (int i = 0; i < 20; i++) {
      int before = calls.get();
      await().until(() -> calls.get() > before + 1);
      ticker.advance(Duration.ofSeconds(1));
    }

    assertThat(reports).isEmpty();
  }
}
