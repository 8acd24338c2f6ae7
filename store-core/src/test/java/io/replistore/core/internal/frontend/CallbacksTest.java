package io.replistore.core.internal.frontend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.OverloadedException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CallbacksTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Callbacks callbacks = Callbacks.ofApplication(tasks::add);

  private CompletableFuture<String> respond() {
    return callbacks.after(() -> CompletableFuture.completedFuture("it"), Function.identity());
  }

  @Test
  void after_tooManyWait_isRejectedUntilSomeHaveRun() {
    for (int i = 0; i < Callbacks.WAITING_MAX; i++) {
      assertThat(respond()).isNotDone();
    }

    assertThatThrownBy(() -> respond().join()).hasCauseInstanceOf(OverloadedException.class);

    tasks.remove().run();
    CompletableFuture<String> last = respond();
    tasks.forEach(Runnable::run);
    assertThat(last).isCompletedWithValue("it");
  }

  @Test
  void after_applicationThreadsAreBusy_runsOnStoreThreads() {
    Executor busy =
        task -> {
          throw new RejectedExecutionException("busy");
        };

    CompletableFuture<String> response =
        Callbacks.ofApplication(busy, tasks::add)
            .after(() -> CompletableFuture.completedFuture("it"), Function.identity());

    assertThat(response).as("not on the thread that completes the request").isNotDone();
    tasks.remove().run();
    assertThat(response).isCompletedWithValue("it");
  }
}
