package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.common.threads.ScopedTicker;
import io.replistore.core.time.ManualTicker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RaftThreadsTest {
  @Test
  void rejecting_threadCreationFails_rejectsTheTaskAndNeverRunsIt() {
    AtomicInteger runs = new AtomicInteger();
    StarvedPool pool = new StarvedPool();

    assertThatThrownBy(() -> RaftThreads.rejecting(pool).execute(runs::incrementAndGet))
        .isInstanceOf(RejectedExecutionException.class);
    pool.getQueue().remove().run();

    assertThat(runs).hasValue(0);
    pool.shutdownNow();
  }

  /** As for all peer requests: otherwise the connection would be lost. */
  @Test
  void urgent_saturated_rejectsTheRequest() {
    RaftThreads threads =
        new RaftThreads("test-", new ScopedTicker(new ManualTicker(), () -> {}), new PauseGate());
    CompletableFuture<Void> end = new CompletableFuture<>();

    assertThatThrownBy(
            () -> {
              while (true) {
                threads.urgent().execute(end::join);
              }
            })
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessage("too many queued requests");
    end.complete(null);
    threads.close();
  }

  /** Keeps a task for which no thread could be created. */
  private static final class StarvedPool extends ThreadPoolExecutor {
    StarvedPool() {
      super(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    }

    @Override
    public void execute(Runnable task) {
      getQueue().add(task);
      throw new OutOfMemoryError("unable to create native thread");
    }
  }
}
