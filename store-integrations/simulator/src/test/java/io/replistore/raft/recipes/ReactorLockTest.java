package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** What docs/guide/async.md says about Reactor's {@code timeout}. */
class ReactorLockTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(50);

  private final ReplicatedStore store = InMemoryStore.create();
  private final FencedLock lock = store.coordination().lock("l");

  @AfterEach
  void close() {
    store.close();
  }

  private void awaitKeys(int count) {
    await().until(() -> store.kv().range(KeyRange.prefix("/coordination/lock/")).count() == count);
  }

  private static void assertTimesOut(Mono<?> call) {
    assertThatThrownBy(call::block).hasCauseInstanceOf(TimeoutException.class);
  }

  @Test
  void timeoutWhileWaiting_leavesTheQueue() {
    AtomicBoolean ran = new AtomicBoolean();
    Mono<Boolean> work = Mono.fromSupplier(() -> ran.getAndSet(true));
    try (HeldLock busy = lock.lock(LONG)) {
      assertTimesOut(
          Mono.fromFuture(() -> lock.withLockAsync(LONG, held -> work.toFuture())).timeout(SHORT));
      awaitKeys(1);
    }
    assertThat(ran).isFalse();
  }

  @Test
  void timeoutOfTheWork_releases() {
    assertTimesOut(
        Mono.fromFuture(
            () -> lock.withLockAsync(LONG, held -> Mono.never().timeout(SHORT).toFuture())));
    awaitKeys(0);
  }

  @Test
  void timeoutOfAStageOfLockAsync_passesTheLockOn() {
    try (HeldLock busy = lock.lock(LONG)) {
      assertTimesOut(
          Mono.fromFuture(lock.lockAsync(LONG).thenCompose(HeldLock::closeAsync)).timeout(SHORT));
      awaitKeys(2);
    }
    awaitKeys(0);
  }
}
