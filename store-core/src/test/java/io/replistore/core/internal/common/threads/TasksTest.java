package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Tasks that must run even if the executor fails. */
class TasksTest {
  private final Queue<Runnable> queue = new ArrayDeque<>();
  private int runs;

  @Test
  void executeOrRun_executorShutDown_runsInline() {
    Tasks.executeOrRun(
        task -> {
          throw new RejectedExecutionException();
        },
        () -> runs++);

    assertThat(runs).isEqualTo(1);
  }

  @Test
  void executeOrRun_threadCreationFailsForAQueuedTask_runsItOnce() {
    Tasks.executeOrRun(
        task -> {
          queue.add(task);
          throw new OutOfMemoryError("unable to create native thread");
        },
        () -> runs++);
    queue.remove().run();

    assertThat(runs).isEqualTo(1);
  }

  @Test
  void executeOrRetry_threadCreationFails_runsItLater() {
    ManualTicker ticker = new ManualTicker();
    int[] failures = {3};
    Tasks.executeOrRetry(
        task -> {
          queue.add(task);
          if (failures[0]-- > 0) {
            throw new OutOfMemoryError("unable to create native thread");
          }
        },
        ticker,
        () -> runs++,
        () -> runs--);
    assertThat(runs).isZero();

    ticker.advance(Duration.ofSeconds(1));

    assertThat(queue).hasSize(4);
    queue.forEach(Runnable::run);
    assertThat(runs).isEqualTo(1);
  }

  @Test
  void executeOrRetry_executorShutDown_runsTheFallback() {
    Tasks.executeOrRetry(
        task -> {
          throw new RejectedExecutionException();
        },
        new ManualTicker(),
        () -> runs--,
        () -> runs++);

    assertThat(runs).isEqualTo(1);
  }
}
