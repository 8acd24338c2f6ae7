package io.replistore.core.internal.recipes.barrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.OtherProcess;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Barriers and latches on a manual clock. */
class StoreBarrierTest {
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final String BARRIER = "/coordination/barrier/b/held";
  private static final String LATCH = "/coordination/latch/l/value";

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Coordination recipes = store.coordination();
  private final SharedBarrier barrier = recipes.barrier("b");
  private final SharedLatch latch = recipes.latch("l");

  @AfterEach
  void close() {
    store.close();
  }

  /** Runs {@code waiting} on another thread until it blocks. */
  private CompletableFuture<Boolean> begin(Supplier<Boolean> waiting) {
    Attempt<Boolean> waiter = Attempt.of(waiting::get);
    waiter.awaitWaiting();
    return waiter.result();
  }

  @Test
  void barrier_notHeld_doesNotBlock() {
    assertThat(barrier.isHeld()).isFalse();
    assertThat(barrier.await(TIMEOUT)).isTrue();
    assertThat(barrier.release()).isFalse();
  }

  @Test
  void barrier_heldTwice_isHeldOnce() {
    assertThat(barrier.hold()).isTrue();
    assertThat(recipes.barrier("b").hold()).isFalse();
    assertThat(store.kv().get(BARRIER).find().orElseThrow().version()).isEqualTo(1);
    assertThat(barrier.isHeld()).isTrue();
  }

  @Test
  void barrier_releasedAndHeldAgain_releasesEarlierWaiters() {
    barrier.hold();
    CompletableFuture<Boolean> waiting = begin(() -> barrier.await(TIMEOUT));
    store.kv().put("other", "x");
    assertThat(waiting).isNotDone();

    barrier.release();
    barrier.hold();

    assertThat(waiting).succeedsWithin(WAIT_MAX).isEqualTo(true);
  }

  @Test
  void barrier_releasedAndHeldAgainAndCompacted_releasesEarlierWaiters() {
    AtomicReference<WatchListener> watcher = new AtomicReference<>();
    SharedBarrier behind =
        new OtherProcess(store, withSilentWatchers(watcher), clock).recipes().barrier("b");
    barrier.hold();
    CompletableFuture<Boolean> waiting = begin(() -> behind.await(TIMEOUT));

    barrier.release();
    Revision released = store.status().revision();
    barrier.hold();
    watcher.get().onSignal(new WatchSignal.Compacted(released, released.next()));

    assertThat(waiting).succeedsWithin(WAIT_MAX).isEqualTo(true);
  }

  /**
   * A store whose watchers receive no signals, except those that the test sends through {@code
   * last}.
   */
  private ReplicatedStore withSilentWatchers(AtomicReference<WatchListener> last) {
    Watches silent =
        Proxies.of(
            Watches.class,
            store.watch(),
            (method, args) -> {
              last.set((WatchListener) args[2]);
              args[2] = (WatchListener) signal -> {};
              return Proxies.call(store.watch(), method, args);
            });
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            method.getName().equals("watch") ? silent : Proxies.call(store, method, args));
  }

  @Test
  void barrier_timeout_givesUp() {
    barrier.hold();
    CompletableFuture<Boolean> waiting = begin(() -> barrier.await(TIMEOUT));

    clock.advance(TIMEOUT.minusMillis(1));
    assertThat(waiting).isNotDone();
    clock.advance(Duration.ofMillis(1));

    assertThat(waiting).succeedsWithin(WAIT_MAX).isEqualTo(false);
  }

  @Test
  void barrier_interrupted_reportsItAndKeepsTheFlag() {
    barrier.hold();
    Attempt<Boolean> waiter = Attempt.of(() -> barrier.await(TIMEOUT));
    waiter.awaitWaiting();

    waiter.interrupt();

    assertThat(waiter.failure()).isExactlyInstanceOf(UnavailableException.class);
    assertThat(waiter.wasInterrupted()).isTrue();
  }

  @Test
  void barrier_storeClosed_reportsIt() {
    barrier.hold();
    Attempt<Boolean> waiter = Attempt.of(() -> barrier.await(TIMEOUT));
    waiter.awaitWaiting();

    store.close();

    assertThat(waiter.failure()).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(barrier::hold).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> barrier.await(TIMEOUT)).isInstanceOf(StoreClosedException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT-0.000000001S", "PT-1S"})
  void await_badTimeout_isRejected(String timeout) {
    Duration bad = Duration.parse(timeout);

    assertThatThrownBy(() -> barrier.await(bad)).isInstanceOf(InvalidDurationException.class);
    assertThatThrownBy(() -> latch.await(bad)).isInstanceOf(InvalidDurationException.class);
    assertThatThrownBy(() -> recipes.doubleBarrier("d", 1).enter(bad))
        .isInstanceOf(InvalidDurationException.class);
  }

  @Test
  void readOnly_waitsAndRejectsWrites() {
    Coordination view = store.readOnly().coordination();
    assertThat(view.barrier("b").await(TIMEOUT)).isTrue();
    assertThat(view.latch("l").count()).isEmpty();
    assertThatThrownBy(() -> view.barrier("b").hold()).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> view.barrier("b").release()).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> view.latch("l").trySetCount(1))
        .isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> view.latch("l").countDown()).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> view.doubleBarrier("d", 1).enter(TIMEOUT))
        .isInstanceOf(NotPermittedException.class);
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void latch_countsDownToZeroAndStays() {
    assertThat(latch.count()).isEmpty();
    assertThatThrownBy(latch::countDown).isInstanceOf(KeyNotFoundException.class);
    assertThat(latch.trySetCount(2)).isTrue();
    assertThat(latch.trySetCount(5)).isFalse();
    assertThat(latch.countDown()).isEqualTo(1);
    assertThat(latch.countDown()).isZero();
    long revision = store.status().revision().value();
    assertThat(latch.countDown()).isZero();
    assertThat(store.status().revision().value()).isEqualTo(revision);
    assertThat(latch.trySetCount(5)).isFalse();
    assertThat(latch.await(TIMEOUT)).isTrue();
  }

  @Test
  void latch_notSet_blocks() {
    CompletableFuture<Boolean> waiting = begin(() -> latch.await(TIMEOUT));

    latch.trySetCount(1);
    assertThat(waiting).isNotDone();
    latch.countDown();

    assertThat(waiting).succeedsWithin(WAIT_MAX).isEqualTo(true);
  }

  @Test
  void latch_countNotPositive_isRejected() {
    assertThatThrownBy(() -> latch.trySetCount(0)).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> latch.trySetCount(-1)).isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void latch_keyBecomesInvalidWhileWaiting_reportsIt() {
    latch.trySetCount(1);
    Attempt<Boolean> waiter = Attempt.of(() -> latch.await(TIMEOUT));
    waiter.awaitWaiting();

    store.kv().put(LATCH, "spoiled");

    assertThat(waiter.failure()).isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void latch_historyCompactedWhileItWaits_checksAgain() {
    latch.trySetCount(2);
    CompletableFuture<Boolean> waiting = begin(() -> latch.await(TIMEOUT));

    TestContexts.behindWatchers(
        store,
        () -> {
          store.kv().put(LATCH, "1");
          store.kv().put(LATCH, "0");
          store.kv().compact(store.kv().put("/other", "").revision());
        });

    await().atMost(WAIT_MAX).until(waiting::isDone);
    assertThat(waiting).isCompletedWithValue(true);
  }

  @Test
  void latch_inANamespace_isSeparate() {
    latch.trySetCount(1);
    SharedLatch other = store.namespace("/p/").coordination().latch("l");
    assertThat(other.trySetCount(3)).isTrue();
    CompletableFuture<Boolean> waiting = begin(() -> other.await(TIMEOUT));
    latch.countDown();
    assertThat(waiting).isNotDone();

    other.countDown();
    other.countDown();
    assertThat(OwnThread.call(other::countDown)).succeedsWithin(WAIT_MAX).isEqualTo(0L);

    assertThat(waiting).succeedsWithin(WAIT_MAX).isEqualTo(true);
  }
}
