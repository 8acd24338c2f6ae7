package io.replistore.raft.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.context.PauseGate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MemberThreadsTest {
  /** As when a listener closes the store. */
  @Test
  void close_fromOneOfItsThreads_doesNotWaitForItself() throws Exception {
    MemberThreads threads = new MemberThreads(MemberId.of("a"), new PauseGate());
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

    threads
        .dispatch()
        .execute(
            () -> {
              threads.close();
              interrupted.complete(Thread.currentThread().isInterrupted());
            });

    assertThat(interrupted.get()).isFalse();
    assertThat(threads.dispatch().awaitTermination(2, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void rejecting_noThreadCanBeMade_rejectsTheTaskAndNeverRunsIt() {
    AtomicInteger runs = new AtomicInteger();
    StarvedPool pool = new StarvedPool();

    assertThatThrownBy(() -> MemberThreads.rejecting(pool).execute(runs::incrementAndGet))
        .isInstanceOf(RejectedExecutionException.class);
    pool.getQueue().remove().run();

    assertThat(runs).hasValue(0);
    pool.shutdownNow();
  }

  /** As for all requests of other members: otherwise the connection would be lost. */
  @Test
  void urgent_cannotTakeMore_rejectsTheRequest() {
    MemberThreads threads = new MemberThreads(MemberId.of("a"), new PauseGate());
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

  /** Keeps a task for which the system has no thread. */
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
