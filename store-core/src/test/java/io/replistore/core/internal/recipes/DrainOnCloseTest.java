package io.replistore.core.internal.recipes;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Closing a store drains what the application has left open. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DrainOnCloseTest {
  private static final Duration LONGER_THAN_THE_TEST = Duration.ofHours(1);

  private final ReplicatedStore store = InMemoryStore.create();
  private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();
  private final AtomicInteger begun = new AtomicInteger();
  private final List<String> finished = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    mayFinish.complete(null);
    store.close();
  }

  /** Ignores interrupts, and ends with a guarded write. */
  private void step(String name, ReplicatedStore scope, Compare guard) {
    begun.incrementAndGet();
    mayFinish.join();
    Thread.interrupted();
    if (scope.txn().when(guard).then(Op.put("/" + name, "")).commit().succeeded()) {
      finished.add(name + " " + store.status().alarms());
    }
  }

  private static QueueWorker work(ReplicatedStore scope, int items, QueueHandler handler) {
    SharedQueue queue = scope.coordination().queue("q");
    for (int i = 0; i < items; i++) {
      queue.add("item-" + i);
    }
    return queue.worker(handler, o -> o.concurrency(items).drainTimeout(LONGER_THAN_THE_TEST));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allKindsOfWork_drainTogether_whileTheStoreServes_S15_1(boolean isNamespace) {
    ReplicatedStore scope = isNamespace ? store.namespace("/app/") : store;
    Coordination recipes = scope.coordination();
    Holder holder = new Holder(scope);
    work(scope, 1, claim -> step("item", scope, claim.guard()));
    recipes.election("w").worker(won -> step("leader", scope, won.guard()));
    recipes.schedule(
        "j", Schedule.every(Duration.ofMillis(10)), run -> step("run", scope, run.guard()));
    recipes.election("e").join("a", holder);
    recipes.partitions("g", 1).join("a", holder);
    eventually(() -> begun.get() == 3 && holder.holds.getCount() == 0);
    Thread.ofPlatform()
        .start(() -> {
          eventually(() -> begun.get() == 5);
          mayFinish.complete(null);
        });

    Thread.currentThread().interrupt();
    store.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(finished)
        .containsExactlyInAnyOrder(
            "item []", "leader []", "run []", "STORE_CLOSED []", "partition []");
  }

  private final class Holder implements CandidateListener, PartitionListener {
    final CountDownLatch holds = new CountDownLatch(2);
    final CompletableFuture<Leadership> won = new CompletableFuture<>();
    final ReplicatedStore scope;

    Holder(ReplicatedStore scope) {
      this.scope = scope;
    }

    @Override
    public void onElected(Leadership leadership) {
      won.complete(leadership);
      holds.countDown();
    }

    @Override
    public void onRevoked(LossReason reason) {
      step(reason.name(), scope, won.join().guard());
    }

    @Override
    public void onAssigned(HeldPartition held) {
      holds.countDown();
    }

    @Override
    public CompletionStage<?> onRevoked(HeldPartition held) {
      return CompletableFuture.runAsync(
          () -> step("partition", scope, held.guard()), Thread.ofPlatform()::start);
    }

    @Override
    public void onLost(HeldPartition held, LossReason reason) {}

    @Override
    public void onJoinRejected(StoreException cause) {}
  }

  @Test
  void handlersCloseTheStore_onlyTheOtherHandlerIsWaitedFor_S15_3() throws InterruptedException {
    CountDownLatch closed = new CountDownLatch(2);
    store.coordination().election("w").worker(won -> finishWhenInterrupted());
    work(
        store,
        3,
        claim -> {
          if (claim.utf8().equals("item-0")) {
            step("item", store, claim.guard());
          } else {
            begun.incrementAndGet();
            eventually(() -> begun.get() == 4);
            store.close();
            closed.countDown();
          }
        });

    closed.await();

    assertThat(finished).containsExactly("item []");
  }

  /** A leader's handler is interrupted when the drain begins. */
  private void finishWhenInterrupted() {
    try {
      begun.incrementAndGet();
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      mayFinish.complete(null);
    }
  }

  @Test
  void handlerWaitsForALockOfTheCaller_isNotWaitedFor_S15_3() {
    synchronized (this) {
      QueueWorker worker = work(store, 1, claim -> enterMonitor());
      eventually(() -> begun.get() == 1);

      store.close();
      worker.close(); // as a service does after the drain
    }
  }

  private void enterMonitor() {
    begun.incrementAndGet();
    synchronized (this) {
      finished.add("item");
    }
  }

  @Test
  void drainTimeout_interruptsTheHandler_whichStillHasItsGuard_S15_2() {
    SharedQueue queue = store.coordination().queue("q");
    queue.add("item");
    queue.worker(
        claim -> {
          try {
            begun.incrementAndGet();
            mayFinish.get();
          } catch (InterruptedException e) {
            mayFinish.complete(null);
            step("item", store, claim.guard());
          }
        },
        o -> o.drainTimeout(Duration.ofMillis(10)));
    eventually(() -> begun.get() == 1);

    store.close();

    assertThat(finished).containsExactly("item []");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void manualClock_blockedHandler_isNotWaitedFor_S15_3(boolean crashes) {
    try (TestStore test = TestStore.open()) {
      work(test.store(), 1, claim -> step("item", store, claim.guard()));
      eventually(() -> begun.get() == 1);
      if (crashes) {
        test.instance("a").crash();
      }
    }
  }
}
