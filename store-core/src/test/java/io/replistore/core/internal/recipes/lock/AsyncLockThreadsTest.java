package io.replistore.core.internal.recipes.lock;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Asynchronous locks in a namespace of a store with real threads. */
class AsyncLockThreadsTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  private final ReplicatedStore whole = InMemoryStore.create();
  private final ReplicatedStore store = whole.namespace("/part/");
  private final FencedLock lock = store.coordination().lock("l");

  @AfterEach
  void close() {
    whole.close();
  }

  private long keys() {
    return store.kv().stream(KeyRange.prefix("/coordination/lock/")).count();
  }

  @Test
  void moreWaitersThanThreads_areServedOnCallbackThreads() {
    HeldLock first = lock.lock(LONG);
    List<CompletableFuture<String>> threads =
        IntStream.range(0, 500)
            .mapToObj(i ->
                lock.lockAsync(LONG)
                    .thenCompose(held -> {
                      String thread = Thread.currentThread().getName();
                      return held.closeAsync().thenApply(released -> thread);
                    }))
            .toList();
    eventually(() -> keys() == 501);

    first.close();

    assertThat(threads).allSatisfy(name -> assertThat(name.join()).contains("callback"));
    assertThat(keys()).isZero();
  }

  @Test
  void cancel_racingWithTheGrant_leavesNoKey() {
    for (int round = 0; round < 300; round++) {
      HeldLock first = lock.lock(LONG);
      CompletableFuture<HeldLock> next = lock.lockAsync(LONG);
      if (round % 2 == 0) {
        eventually(() -> keys() == 2);
      }
      first.close();
      if (!next.cancel(false)) {
        next.join().close();
      }
      eventually(() -> keys() == 0);
    }
  }

  @Test
  void storeClosed_failsTheWaiters() {
    assertThat(lock.lock(LONG).isHeld()).isTrue();
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    eventually(() -> keys() == 2);

    whole.close();

    assertThatThrownBy(waiter::join).hasCauseInstanceOf(StoreClosedException.class);
    assertThatThrownBy(lock.tryLockAsync()::join).hasCauseInstanceOf(StoreClosedException.class);
  }

  @Test
  void readOnly_failsTheFuture() {
    Coordination recipes = store.readOnly().coordination();

    assertThat(
            List.<CompletableFuture<?>>of(
                recipes.lock("l").lockAsync(LONG),
                recipes.lock("l").tryLockAsync(),
                recipes.semaphore("s", 1).acquireAsync(LONG),
                recipes.semaphore("s", 1).tryAcquireAsync(),
                recipes.counter("c").incrementAndGetAsync(),
                recipes.counter("c").compareAndSetAsync(1, 2)))
        .allSatisfy(
            call -> assertThatThrownBy(call::join).hasCauseInstanceOf(NotPermittedException.class));
  }
}
