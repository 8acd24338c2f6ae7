package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimingMetersTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final ReplicatedStore store = InMemoryStore.create();
  private final Coordination recipes = store.coordination();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  @BeforeEach
  void listen() {
    store.monitoring().addTimingListener(new TimingMeters(registry, Tags.empty()));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void acquisitions_areTimedOnceByRecipeAndOutcome() {
    FencedLock lock = recipes.lock("l");
    lock.lock(LONG).close();
    lock.lockAsync(LONG).join();
    assertThat(lock.tryLock()).isEmpty();
    assertThat(lock.tryLockAsync().join()).isEmpty();
    assertThatThrownBy(() -> lock.lock(Duration.ZERO)).isInstanceOf(AcquireTimeoutException.class);
    assertThatThrownBy(lock.lockAsync(Duration.ZERO)::join)
        .hasCauseInstanceOf(AcquireTimeoutException.class);
    lock.lockAsync(LONG).cancel(false);
    recipes.readWriteLock("rw").readLock().lock(LONG).close();
    recipes.readWriteLock("rw").writeLock().lock(LONG).close();
    FencedSemaphore semaphore = recipes.semaphore("s", 3);
    semaphore.acquire(1, LONG);
    semaphore.acquireAsync(1, LONG).join();
    assertThat(semaphore.tryAcquireAsync(1).join()).isPresent();
    assertThat(semaphore.tryAcquire(1)).isEmpty();
    assertThatThrownBy(() -> semaphore.tryAcquire(4)).isInstanceOf(InvalidArgumentException.class);

    await()
        .untilAsserted(() ->
            assertThat(timers())
                .containsExactlyInAnyOrder(
                    "lock success 2",
                    "lock busy 2",
                    "lock timeout 2",
                    "lock cancelled 1",
                    "read_lock success 1",
                    "write_lock success 1",
                    "semaphore success 3",
                    "semaphore busy 1"));
  }

  private List<String> timers() {
    return registry.get("replistore.acquisitions").timers().stream()
        .map(t -> t.getId().getTag("recipe") + " " + t.getId().getTag("outcome") + " " + t.count())
        .toList();
  }

  @Test
  void events_startAtZero() {
    var lost = registry.get("replistore.recipe.events").tag("event", "lock_lost").counter();
    HeldLock held = recipes.lock("l").lock(LONG);
    assertThat(lost.count()).isZero();

    store.kv().delete(KeyRange.prefix("/coordination/lock/"));
    held.close();

    assertThat(lost.count()).isEqualTo(1);
  }
}
