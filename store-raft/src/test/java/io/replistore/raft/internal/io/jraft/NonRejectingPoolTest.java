package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.shaded.lang.NonRejectingPool;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NonRejectingPoolTest {
  private final NonRejectingPool pool = new NonRejectingPool("pool-");

  private void noMoreThreads() {
    pool.setThreadFactory(task -> {
      throw new OutOfMemoryError("unable to create native thread");
    });
  }

  @AfterEach
  void end() {
    pool.shutdownNow();
  }

  @Test
  void submit_aThreadIsIdle_startsNoOther() throws Exception {
    Thread first = pool.submit(Thread::currentThread).get();
    await().until(() -> first.getState() != Thread.State.RUNNABLE);

    pool.submit(() -> {}).get();

    assertThat(pool.getLargestPoolSize()).isEqualTo(1);
  }

  @Test
  void submit_noThreadCanBeCreated_callerRunsIt() throws Exception {
    noMoreThreads();
    assertThat(pool.submit(Thread::currentThread).get()).isSameAs(Thread.currentThread());
  }

  @Test
  void submit_noFurtherThreadCanBeCreated_existingOneRunsIt() throws Exception {
    CountDownLatch gate = new CountDownLatch(1);
    Future<Thread> first =
        pool.submit(() -> {
          gate.await();
          return Thread.currentThread();
        });
    noMoreThreads();
    Future<Thread> second = pool.submit(Thread::currentThread);
    assertThat(second.isDone()).isFalse();
    gate.countDown();
    assertThat(second.get()).isSameAs(first.get());
  }

  @Test
  void submit_onlyThreadExitsAndNoOtherCanBeCreated_itStillRunsTheTask() throws Exception {
    CountDownLatch gate = new CountDownLatch(1);
    pool.execute(() -> {
      awaitQuietly(gate);
      throw new IllegalStateException("ends its thread");
    });
    noMoreThreads();
    Future<Thread> second = pool.submit(Thread::currentThread);
    gate.countDown();
    assertThat(second.get().getName()).isEqualTo("pool-1");
  }

  private static void awaitQuietly(CountDownLatch gate) {
    try {
      gate.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
