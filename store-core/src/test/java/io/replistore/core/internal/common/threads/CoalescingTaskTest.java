package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** How notifications are coalesced into runs of a task. */
class CoalescingTaskTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private int runs;

  @Test
  void notifyNews_severalBeforeARun_causeOneRun() {
    CoalescingTask turn = new CoalescingTask(tasks::add, () -> runs++);

    turn.signal();
    turn.signal();

    assertThat(tasks).hasSize(1);
    tasks.remove().run();
    assertThat(runs).isEqualTo(1);
    assertThat(tasks).isEmpty();
  }

  @Test
  void notifyNews_severalDuringARun_causeOneMoreRun() {
    CoalescingTask[] turn = new CoalescingTask[1];
    turn[0] =
        new CoalescingTask(
            tasks::add,
            () -> {
              if (runs++ == 0) {
                turn[0].signal();
                turn[0].signal();
                assertThat(tasks).isEmpty();
              }
            });

    turn[0].signal();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }

    assertThat(runs).isEqualTo(2);
  }

  @Test
  void notifyNews_executorShutDown_runsInline() {
    CoalescingTask turn =
        new CoalescingTask(
            task -> {
              throw new RejectedExecutionException();
            },
            () -> runs++);

    turn.signal();
    turn.signal();

    assertThat(runs).isEqualTo(2);
  }

  @Test
  void notifyNews_executorShutDownAndEndlessNotifications_doesNotOverflowTheStack() {
    CoalescingTask[] turn = new CoalescingTask[1];
    turn[0] =
        new CoalescingTask(
            task -> {
              throw new RejectedExecutionException();
            },
            () -> {
              if (++runs < 100_000) {
                turn[0].signal();
              }
            });

    turn[0].signal();

    assertThat(runs).isEqualTo(100_000);
  }

  @Test
  void notifyNews_executorShutDownAndARunFails_theNextRunHappens() {
    CoalescingTask[] turn = new CoalescingTask[1];
    turn[0] =
        new CoalescingTask(
            task -> {
              throw new RejectedExecutionException();
            },
            () -> {
              if (++runs == 1) {
                turn[0].signal();
                throw new IllegalStateException("on purpose");
              }
            });

    assertThatThrownBy(turn[0]::signal).hasMessage("on purpose");

    assertThat(runs).isEqualTo(2);
  }
}
