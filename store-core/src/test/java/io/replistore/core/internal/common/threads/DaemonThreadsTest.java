package io.replistore.core.internal.common.threads;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DaemonThreadsTest {
  @Test
  void close_fromOutside_waitsForAllSubmittedTasks() {
    ExecutorService pool = DaemonThreads.pool("pool-test", 2);
    AtomicInteger ran = new AtomicInteger();
    for (int i = 0; i < 100; i++) {
      pool.execute(ran::incrementAndGet);
    }

    DaemonThreads.close(pool);

    assertThat(ran).hasValue(100);
    assertThat(pool.isTerminated()).isTrue();
  }

  @Test
  void execute_threadsAreIdle_takesTheOneThatBecameIdleLast() throws Exception {
    ExecutorService pool = DaemonThreads.pool("pool-test", 8);
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Future<Thread> slow =
        pool.submit(() -> {
          gate.join();
          return Thread.currentThread();
        });
    Thread first = pool.submit(Thread::currentThread).get();
    awaitIdle(first);
    gate.complete(null);
    Thread last = slow.get();
    awaitIdle(last);

    for (int i = 0; i < 10; i++) {
      assertThat(pool.submit(Thread::currentThread).get()).isSameAs(last).isNotSameAs(first);
      awaitIdle(last);
    }
    DaemonThreads.close(pool);
  }

  private static void awaitIdle(Thread thread) {
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.TIMED_WAITING);
  }

  @Test
  void close_fromOneOfItsThreads_doesNotWaitForItself() throws Exception {
    ExecutorService pool = DaemonThreads.pool("pool-test", 1);
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(() -> DaemonThreads.close(pool), pool);

    closed.get();

    assertThat(pool.awaitTermination(2, MINUTES)).isTrue();
  }

  @Test
  void close_fromAThreadOfAnotherPool_waits() {
    ExecutorService pool = DaemonThreads.pool("pool-test", 1);
    ExecutorService other = DaemonThreads.pool("pool-test-other", 1);
    AtomicInteger ran = new AtomicInteger();
    pool.execute(ran::incrementAndGet);

    CompletableFuture.runAsync(() -> DaemonThreads.close(pool), other).join();

    assertThat(ran).hasValue(1);
    assertThat(pool.isTerminated()).isTrue();
    DaemonThreads.close(other);
  }

  @Test
  void pool_threads_areDaemonsWithItsName() {
    ExecutorService pool = DaemonThreads.pool("pool-test", 1);

    Thread thread = CompletableFuture.supplyAsync(Thread::currentThread, pool).join();

    assertThat(thread.isDaemon()).isTrue();
    assertThat(thread.getName()).isEqualTo("pool-test-1");
    DaemonThreads.close(pool);
  }

  @Test
  void execute_gateIsClosed_startsWhenItOpens() {
    CountDownLatch gate = new CountDownLatch(1);
    List<String> steps = new CopyOnWriteArrayList<>();
    Runnable passGate =
        () -> {
          awaitQuietly(gate);
          steps.add("gate");
        };
    ExecutorService pool = DaemonThreads.pool("pool-test", 1, passGate);
    pool.execute(() -> steps.add("task"));

    gate.countDown();
    DaemonThreads.close(pool);

    assertThat(steps).containsExactly("gate", "task");
  }

  @Test
  void execute_queueFull_isRejected() {
    ExecutorService pool = DaemonThreads.pool("pool-test", 1);
    CountDownLatch resume = new CountDownLatch(1);
    AtomicInteger ran = new AtomicInteger();
    pool.execute(() -> awaitQuietly(resume));
    for (int i = 0; i < DaemonThreads.TASKS_MAX; i++) {
      pool.execute(ran::incrementAndGet);
    }

    assertThatThrownBy(() -> pool.execute(ran::incrementAndGet))
        .isInstanceOf(RejectedExecutionException.class);

    resume.countDown();
    DaemonThreads.close(pool);
    assertThat(ran).hasValue(DaemonThreads.TASKS_MAX);
  }

  @Test
  void futures_applicationIsFarBehind_stillComplete() throws Exception {
    CountDownLatch resume = new CountDownLatch(1);
    try (ReplicatedStore store = InMemoryStore.create()) {
      CountDownLatch stuck = new CountDownLatch(2);
      for (int i = 0; i < 2; i++) {
        store
            .cluster()
            .addListener((leader, term) -> {
              stuck.countDown();
              awaitQuietly(resume);
            });
      }
      stuck.await();
      for (int i = 0; i < DaemonThreads.TASKS_MAX; i++) {
        store.async().kv().get(Bytes.utf8("k"), o -> o);
      }

      assertThat(store.async().kv().get(Bytes.utf8("k"), o -> o).get().exists()).isFalse();
      resume.countDown();
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
