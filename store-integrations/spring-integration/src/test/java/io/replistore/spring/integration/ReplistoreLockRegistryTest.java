package io.replistore.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplistoreLockRegistryTest {
  /** Each call has its own thread, however few CPUs there are. */
  private static final Executor THREADS = task -> new Thread(task).start();

  private final ReplicatedStore store = InMemoryStore.create();
  private final ReplistoreLockRegistry here = new ReplistoreLockRegistry(store.coordination());

  /** As in another process: it shares nothing but the store. */
  private final ReplistoreLockRegistry there =
      new ReplistoreLockRegistry(store.coordination().openSession());

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void lock_takenTwice_isFreeAfterTheSecondUnlock() {
    here.obtain("a").lock();
    assertThat(here.obtain("a").tryLock()).isTrue();
    assertThat(there.obtain("a").tryLock()).isFalse();
    assertThat(there.obtain("b").tryLock()).isTrue();

    here.obtain("a").unlock();
    assertThat(there.obtain("a").tryLock()).isFalse();
    here.obtain("a").unlock();
    assertThat(there.obtain("a").tryLock()).isTrue();
  }

  @Test
  void tryLock_heldByAnotherThread_waits() throws Exception {
    here.obtain("a").lock();
    assertThat(CompletableFuture.supplyAsync(() -> here.obtain("a").tryLock()).join()).isFalse();
    assertThat(there.obtain("a").tryLock(10, TimeUnit.MILLISECONDS)).isFalse();

    CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> there.obtain("a").lock());
    here.obtain("a").unlock();
    waiting.join();
    assertThat(here.obtain("a").tryLock()).isFalse();
  }

  /** The store waits for at most a year, and the registry retries after a day. */
  @Test
  void tryLock_longerThanTheStoresMaximumWait_retries() {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore own = InMemoryStore.create(o -> o.ticker(clock))) {
      Lock held = new ReplistoreLockRegistry(own.coordination().openSession()).obtain("a");
      Lock wanted = new ReplistoreLockRegistry(own.coordination()).obtain("a");
      ThrowingConsumer<Lock> call =
          lock -> assertThat(lock.tryLock(Long.MAX_VALUE, TimeUnit.DAYS)).isTrue();
      held.lock();
      CompletableFuture<Void> waiting =
          CompletableFuture.runAsync(() -> call.accept(wanted), THREADS);
      KeyRange queue = KeyRange.prefix("/coordination/lock/a/");
      await().until(() -> waiting.isDone() || own.kv().range(queue).count() == 2);

      clock.advance(Duration.ofDays(1));
      held.unlock();

      waiting.join();
    }
  }

  @Test
  void lockInterruptibly_interrupted_leavesTheQueue() {
    here.obtain("a").lock();
    Thread waiting =
        new Thread(() ->
            assertThatThrownBy(there.obtain("a")::lockInterruptibly)
                .isInstanceOf(InterruptedException.class));
    waiting.start();
    await().until(() -> store.kv().range(KeyRange.prefix("/coordination/lock/a/")).count() == 2);
    waiting.interrupt();
    await().until(() -> store.kv().range(KeyRange.prefix("/coordination/lock/a/")).count() == 1);
    here.obtain("a").unlock();
  }

  @Test
  void sessionIsLost_waitingCalls_continueWithTheNextSession() {
    Map<String, ThrowingConsumer<Lock>> calls =
        Map.of(
            "a", Lock::lock,
            "b", Lock::lockInterruptibly,
            "c", lock -> assertThat(lock.tryLock(1, TimeUnit.HOURS)).isTrue());
    calls.keySet().forEach(name -> there.obtain(name).lock());
    Map<String, CompletableFuture<Void>> waiting = new HashMap<>();
    calls.forEach((name, call) ->
        waiting.put(
            name, CompletableFuture.runAsync(() -> call.accept(here.obtain(name)), THREADS)));
    calls.keySet().forEach(name -> await().until(() -> queue(name).size() == 2));
    LeaseId lost = queue("a").get(1).lease();

    store.leases().revoke(lost);

    waiting.forEach((name, call) -> {
      await().until(() -> call.isDone() || queue(name).size() == 2);
      assertThat(call).isNotDone();
      there.obtain(name).unlock();
      call.join();
    });
  }

  private List<KeyValue> queue(String name) {
    KeyRange keys = KeyRange.prefix("/coordination/lock/" + name + "/");
    return store.kv().range(keys).keyValues().stream()
        .sorted(Comparator.comparing(KeyValue::createRevision))
        .toList();
  }

  @Test
  void lock_ownSessionHasEnded_throws() {
    Session session = store.coordination().openSession();
    Lock lock = new ReplistoreLockRegistry(session).obtain("a");
    here.obtain("a").lock();
    CompletableFuture<Void> waiting = CompletableFuture.runAsync(lock::lock, THREADS);
    await().until(() -> queue("a").size() == 2);

    session.close();

    assertThatThrownBy(waiting::join).hasCauseInstanceOf(SessionLostException.class);
    assertThatThrownBy(lock::tryLock).isInstanceOf(SessionLostException.class);
  }

  @Test
  void unlock_lockWasLost_reportsIt() {
    Lock lock = here.obtain("a");
    lock.lock();
    store.kv().delete(KeyRange.prefix("/coordination/lock/a/"));
    await().until(() -> there.obtain("a").tryLock());

    assertThatThrownBy(lock::unlock).isInstanceOf(HoldLostException.class);
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
  }

  static List<UnavailableException> outage() {
    return List.of(
        new UnavailableException("the attempt is being rolled back"),
        new DeadlineExceededException(Duration.ofSeconds(1)),
        new NoLeaderException());
  }

  @ParameterizedTest
  @MethodSource("outage")
  void outage_tryLockReturnsFalse_andLockWaits(UnavailableException failure) throws Exception {
    assertThat(failing(failure, 1).tryLock()).isFalse();
    assertThat(failing(failure, Integer.MAX_VALUE).tryLock(1, TimeUnit.MILLISECONDS)).isFalse();

    failing(failure, 2).lock();
    assertThat(there.obtain("a").tryLock()).isFalse();
  }

  @Test
  void tryLock_rejectedByTheStore_throws() {
    OverloadedException rejection = new OverloadedException("limit", 1);
    assertThatThrownBy(failing(rejection, 1)::tryLock).isSameAs(rejection);
  }

  /** The lock "a", whose first attempts fail. */
  private Lock failing(UnavailableException failure, int attempts) {
    AtomicInteger left = new AtomicInteger(attempts);
    FencedLock real = store.coordination().lock("a");
    FencedLock lock =
        Proxies.of(
            FencedLock.class,
            real,
            (method, args) -> {
              if (!method.getName().equals("name") && left.getAndDecrement() > 0) {
                throw failure;
              }
              return Proxies.call(real, method, args);
            });
    return new ReplistoreLockRegistry(
            Proxies.of(SessionRecipes.class, store.coordination(), (method, args) -> lock))
        .obtain("a");
  }

  @Test
  void obtain_sameKey_returnsEqualLocks() {
    assertThat(here.obtain("a"))
        .isEqualTo(here.obtain(new StringBuilder("a")))
        .hasSameHashCodeAs(here.obtain("a"))
        .isNotEqualTo(here.obtain("b"))
        .isNotEqualTo(there.obtain("a"));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -1, Long.MIN_VALUE + 1, Long.MIN_VALUE})
  @Timeout(20)
  void tryLock_timeNotPositive_doesNotWait(long time) throws InterruptedException {
    assertThat(here.obtain("a").tryLock(time, TimeUnit.NANOSECONDS)).isTrue();
    assertThat(there.obtain("a").tryLock(time, TimeUnit.NANOSECONDS)).isFalse();
  }
}
