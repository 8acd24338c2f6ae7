package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues without {@code sizeMax} in a store that fills up. */
class BacklogLimitTest {
  private static final int QUOTA = 400_000;
  private static final String ITEM = "v".repeat(1_000);

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(ticker).limits(o.limits().toBuilder().quotaBytes(QUOTA).build()));
  private final Coordination recipes = store.namespace("/n/").coordination();
  private final SharedQueue queue = recipes.queue("q", o -> o.deliveriesMax(2));

  @AfterEach
  void close() {
    store.close();
  }

  private static void repeat(int times, Runnable action) {
    IntStream.range(0, times).forEach(i -> action.run());
  }

  private static void fill(Runnable add) {
    assertThatThrownBy(() -> repeat(1_000, add)).isInstanceOf(QueueFullException.class);
  }

  private long usedPercent() {
    return (store.status().liveBytes() - store.monitoring().reclaimableBytes()) * 100 / QUOTA;
  }

  private void fillWithKeys(int percent) {
    while (usedPercent() < percent) {
      store.kv().put("/data/" + store.status().revision(), ITEM);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fifo", "priority", "delay", "outbox"})
  void withoutAConsumer_leavesAQuarterToOtherWriters_S12_12(String kind) {
    fill(() -> {
      switch (kind) {
        case "fifo" -> queue.add(ITEM);
        case "priority" -> recipes.priorityQueue("q").add(ITEM, 1);
        case "delay" -> recipes.delayQueue("q").add(ITEM, Duration.ofDays(1));
        default -> store.namespace("/n/").txn().then(queue.addition(ITEM).operations()).commit();
      }
    });

    assertThat(usedPercent()).isEqualTo(75);
    store.kv().put("/orders/7", ITEM);
    recipes.lock("billing").tryLock().orElseThrow().close();
    recipes.queue("other").add(ITEM);
    store.coordination().queue("q").add(ITEM);
  }

  @Test
  void error_namesTheSizes_theLimit_andTheRemedy() {
    fill(() -> queue.add(ITEM));

    assertThatThrownBy(() -> queue.add(ITEM))
        .hasMessageContainingAll(
            "queue \"q\"",
            "25 %",
            "75 %",
            "a large sizeMax",
            "backlogBytes: 30",
            "quotaBytes: 400000");
  }

  @Test
  void besideOtherData_getsAQuarter_andAcceptsAgainBelowIt() {
    fillWithKeys(60);
    fill(() -> queue.add(ITEM));
    assertThat(usedPercent()).isBetween(85L, 87L);

    QueueConsumer consumer = queue.consumer();
    repeat(8, () -> consumer.poll().orElseThrow().complete());

    queue.add(ITEM);
  }

  @Test
  void addsOfOtherProcesses_count() {
    fillWithKeys(50);
    repeat(10, () -> queue.add(ITEM));
    store.kv().put("/large", "v".repeat(QUOTA / 4));
    queue.add(ITEM);
    store.kv().delete("/large");

    repeat(60, () -> recipes.queue("q", o -> o.sizeMax(1_000)).add(ITEM));

    assertThatThrownBy(() -> queue.add(ITEM)).isInstanceOf(QueueFullException.class);
  }

  @Test
  void consumerKeepsUp_nothingIsRejected_althoughTheHistoryFillsTheStore() {
    fillWithKeys(80);
    QueueConsumer consumer = queue.consumer();
    queue.add(ITEM);

    repeat(
        300,
        () -> {
          queue.add(ITEM);
          consumer.poll().orElseThrow().complete();
        });
  }

  @Test
  void historyThatTheStoreCompacts_doesNotCount() {
    repeat(100, () -> queue.add(ITEM));
    while (store.status().liveBytes() < QUOTA * 0.8) {
      store.kv().put("/state", ITEM);
    }

    queue.add(ITEM);
  }

  @Test
  void fullQueue_retriesDeadLettersAndRedrives_andIsOpenOnceEmpty() {
    fill(() -> queue.add(ITEM));
    fillWithKeys(80);
    int items = (int) queue.size();
    QueueConsumer consumer = queue.consumer();

    repeat(2, () -> consumer.poll().orElseThrow().release());
    queue.deadLetters().consumer().poll().orElseThrow().redrive();
    assertThatThrownBy(() -> queue.add(ITEM)).isInstanceOf(QueueFullException.class);
    repeat(2 * items, () -> consumer.poll().orElseThrow().release());

    assertThat(queue.deadLetters().size()).isEqualTo(items);
    queue.deadLetters().add(ITEM);
    repeat(2, () -> queue.add(ITEM));
  }

  @Test
  void backlog_isMeasuredOnlyInAFillingStore_andRarely() {
    AtomicInteger scans = new AtomicInteger();
    SharedQueue observed = recipesThatBeforeEachScan(scans::incrementAndGet).queue("q");

    repeat(150, () -> observed.add(ITEM));
    assertThat(scans).hasValue(0);

    repeat(20, () -> fill(() -> observed.add(ITEM)));
    assertThat(scans).hasValue(1);
  }

  @Test
  void producerThatMayNotRead_isNotRejected() {
    SharedQueue writeOnly =
        recipesThatBeforeEachScan(
                () -> {
                  throw new NotPermittedException("usage", "roles of the user");
                })
            .queue("q");
    fillWithKeys(80);

    writeOnly.add(ITEM);
  }

  @Test
  void scanOfOneQueue_delaysNoOtherAdd() {
    CompletableFuture<Boolean> scanning = new CompletableFuture<>();
    CompletableFuture<Boolean> gate = new CompletableFuture<>();
    Coordination slow =
        recipesThatBeforeEachScan(() -> {
          if (scanning.complete(true)) {
            gate.join();
          }
        });
    fillWithKeys(80);
    CompletableFuture<?> first = CompletableFuture.runAsync(() -> slow.queue("long").add(ITEM));
    scanning.join();

    try {
      assertThat(CompletableFuture.runAsync(() -> slow.queue("short").add(ITEM)))
          .succeedsWithin(Duration.ofSeconds(10));
    } finally {
      gate.complete(true);
      first.join();
    }
  }

  @Test
  void handler_addsAFollowUpToItsFullQueue_alsoAfterCompleting() {
    fill(() -> queue.add(ITEM));
    fillWithKeys(80);
    CompletableFuture<Revision> followUp = new CompletableFuture<>();

    try (QueueWorker _ =
        queue.worker(claim -> {
          if (!followUp.isDone()) {
            claim.complete();
            followUp.completeAsync(() -> recipes.queue("q").add(ITEM), Runnable::run);
          }
        })) {
      assertThat(followUp).succeedsWithin(Duration.ofSeconds(10));
    }
  }

  @Test
  void threadThatHoldsAClaim_addsToTheFullQueue_butNoOtherDoes() {
    fill(() -> queue.add(ITEM));
    fillWithKeys(80);

    try (Claim _ = queue.consumer().poll().orElseThrow()) {
      queue.add(ITEM);
      assertThatThrownBy(CompletableFuture.runAsync(() -> queue.add(ITEM))::join)
          .hasCauseInstanceOf(QueueFullException.class);
    }
  }

  @Test
  void nextStageIsFull_usesUpNoDelivery_evenWhileOtherItemsSucceed() {
    fill(() -> queue.add(ITEM));
    fillWithKeys(80);
    SharedQueue first = recipes.queue("first", o -> o.deliveriesMax(2));
    first.add("forward");
    AtomicLong deliveries = new AtomicLong();

    try (QueueWorker _ =
        first.worker(claim -> {
          if (claim.utf8().equals("forward")) {
            deliveries.set(claim.deliveries());
            first.add("other");
            queue.add(ITEM);
          }
        })) {
      eventually(() -> {
        ticker.advance(Duration.ofMillis(250));
        return deliveries.get() > 4 || first.deadLetters().size() > 0;
      });
    }

    assertThat(first.deadLetters().size()).isZero();
  }

  /** Only dead letters can make space in it. */
  @Test
  void handlerAddsToItsQueueAtSizeMax_usesUpItsDeliveries() {
    SharedQueue bounded = recipes.queue("bounded", o -> o.sizeMax(1).deliveriesMax(2));
    bounded.add(ITEM);

    try (QueueWorker _ = bounded.worker(_ -> bounded.add(ITEM))) {
      eventually(() -> {
        ticker.advance(Duration.ofMillis(250));
        return bounded.deadLetters().size() == 1;
      });
    }
  }

  interface OfMember extends AsyncStore, MemberExtensions {}

  private Coordination recipesThatBeforeEachScan(Runnable action) {
    Object async =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {OfMember.class},
            (proxy, method, args) -> {
              if (method.getName().equals("usage")) {
                action.run();
              }
              return Proxies.call(store.async(), method, args);
            });
    ReplicatedStore observed =
        Proxies.of(
            ReplicatedStore.class,
            store,
            (method, args) ->
                method.getName().equals("async") ? async : Proxies.call(store, method, args));
    RecipeStore own = RecipeStores.of(observed);
    SessionRegistry registry = new SessionRegistry(own, TestContexts.of(Runnable::run, ticker));
    return new Recipes(registry).over(observed, own);
  }

  @Test
  void storeThatIsOneQueue_usesTheWholeQuotaWithASizeMax() {
    SharedQueue only = recipes.queue("q", o -> o.sizeMax(1_000_000));

    assertThatThrownBy(() -> repeat(1_000, () -> only.add(ITEM)))
        .isInstanceOf(NoSpaceException.class);
    assertThat(usedPercent()).isGreaterThan(90);
  }
}
