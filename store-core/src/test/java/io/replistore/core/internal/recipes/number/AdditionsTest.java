package io.replistore.core.internal.recipes.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Combined additions, with a store whose writes stay in flight until the test responds. */
class AdditionsTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final SharedCounter other = store.coordination().counter("c");
  private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
  private final Recipes all =
      new Recipes(
          new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, clock)));
  private final Coordination recipes = all.over(delayed(), RecipeStores.of(delayed()));

  private record Write(TxnRequest request, CompletableFuture<TxnResult> response) {}

  @AfterEach
  void close() {
    store.close();
  }

  private ReplicatedStore delayed() {
    AsyncStore async =
        Proxies.of(
            AsyncStore.class,
            store.async(),
            (method, args) -> {
              if (!method.getName().equals("txn")) {
                return Proxies.call(store.async(), method, args);
              }
              Write write = new Write((TxnRequest) args[0], new CompletableFuture<>());
              writes.add(write);
              return write.response();
            });
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            switch (method.getName()) {
              case "async" -> async;
              default -> Proxies.call(store, method, args);
            });
  }

  private void respond() {
    Write write = writes.remove();
    write.response().complete(store.async().txn(write.request()).join());
  }

  /** Starts a write that adds one, and lets {@code deltas} wait behind it. */
  private List<CompletableFuture<CounterValue>> behindAWrite(long... deltas) {
    assertThat(recipes.counter("c").incrementAndGetAsync()).isNotDone();
    return LongStream.of(deltas)
        .mapToObj(delta -> recipes.counter("c").addAndGetAsync(delta))
        .toList();
  }

  private static List<Long> values(List<CompletableFuture<CounterValue>> results) {
    assertThat(results).allMatch(CompletableFuture::isDone);
    return results.stream().map(result -> result.join().value()).toList();
  }

  @Test
  void concurrentAdditions_shareOneWriteAndSurviveAConflict() {
    List<CompletableFuture<CounterValue>> results = behindAWrite(2, 3, 4);
    respond();
    other.addAndGet(100);
    respond();
    respond();

    assertThat(values(results)).containsExactly(103L, 106L, 110L);
    assertThat(writes).isEmpty();
    assertThat(results.get(2).join()).isEqualTo(other.get());
  }

  @Test
  void compareAndSet_valueThatALaterAdditionReplaced_fails() {
    List<CompletableFuture<CounterValue>> results = behindAWrite(1, 1, -1);
    respond();
    respond();

    assertThat(other.compareAndSet(results.get(0).join(), 50).swapped()).isFalse();
    assertThat(other.compareAndSetAsync(results.get(0).join(), 50).join().swapped()).isFalse();
    respond();
    assertThat(values(results)).containsExactly(2L, 3L, 2L);
    assertThat(other.compareAndSet(results.get(0).join(), 50).swapped()).isFalse();
  }

  @Test
  void overflow_failsOnlyThatAddition() {
    List<CompletableFuture<CounterValue>> results = behindAWrite(5, Long.MAX_VALUE - 3, 0, 7);
    respond();
    respond();

    assertThatThrownBy(results.get(1)::join).hasCauseInstanceOf(ArithmeticException.class);
    assertThat(values(List.of(results.get(0), results.get(2), results.get(3))))
        .containsExactly(6L, 1L, 13L);
    assertThat(other.get().value()).isEqualTo(13);
  }

  @Test
  void responseLost_eachIsAddedOnce() {
    List<CompletableFuture<CounterValue>> results = behindAWrite(2, 3);
    respond();
    Write write = writes.remove();
    store.async().txn(write.request()).join();
    other.addAndGet(100);

    write.response().completeExceptionally(new IndeterminateException("lost"));

    assertThat(values(results)).containsExactly(3L, 6L);
    assertThat(other.get().value()).isEqualTo(106);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void responseLost_whileCallersOccupyAWholePool_isResolved(boolean areListeners) {
    Executor occupied = task -> {};
    RecipeContext context =
        TestContexts.of(
            areListeners ? occupied : Runnable::run,
            Runnable::run,
            areListeners ? Runnable::run : occupied,
            clock);
    Recipes.SharedSession source =
        new Recipes.SharedSession(
            RecipeStores.of(delayed()),
            new Recipes(new SessionRegistry(RecipeStores.of(store), context)));
    Additions.Addition addition = new Additions.Addition(5);
    Additions.submit(source, new NumberCell(source, RecipeKind.COUNTER, "c"), addition);
    Write write = writes.remove();
    store.async().txn(write.request()).join();

    write.response().completeExceptionally(new IndeterminateException("lost"));

    assertThat(values(List.of(addition.result))).containsExactly(5L);
    assertThat(other.get().value()).isEqualTo(5);
  }

  @Test
  void failure_affectsOnlyTheAdditionsOfThatWrite() {
    CompletableFuture<CounterValue> unknown = recipes.counter("c").addAndGetAsync(10);
    CompletableFuture<CounterValue> rejected = recipes.counter("c").addAndGetAsync(20);
    writes.remove().response().completeExceptionally(new IndeterminateException("lost"));
    CompletableFuture<CounterValue> applied = recipes.counter("c").addAndGetAsync(30);
    writes.remove().response().completeExceptionally(new NoLeaderException());
    respond();

    assertThatThrownBy(unknown::join).hasCauseInstanceOf(IndeterminateException.class);
    assertThatThrownBy(rejected::join).hasCauseInstanceOf(NoLeaderException.class);
    assertThat(applied.join().value()).isEqualTo(30);
  }

  @Test
  void interrupt_withdrawsAWaitingAdditionAndSparesTheOthers() {
    Recipes.SharedSession source = new Recipes.SharedSession(RecipeStores.of(delayed()), all);
    NumberCell cell = new NumberCell(source, RecipeKind.COUNTER, "c");
    List<Additions.Addition> additions =
        LongStream.of(1, 10, 100).mapToObj(Additions.Addition::new).toList();
    Additions queue = Additions.submit(source, cell, additions.get(0));
    Additions.submit(source, cell, additions.get(1));
    Additions.submit(source, cell, additions.get(2));

    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> queue.await(additions.get(0)))
        .isInstanceOf(IndeterminateException.class);
    assertThatThrownBy(() -> queue.await(additions.get(1)))
        .isExactlyInstanceOf(UnavailableException.class);
    assertThat(Thread.interrupted()).isTrue();
    respond();
    respond();

    assertThat(queue.await(additions.get(2)).value()).isEqualTo(101);
  }

  @Test
  void tooManyWaiting_isRejected() {
    behindAWrite(LongStream.generate(() -> 1).limit(Additions.WAITING_MAX).toArray());

    assertThatThrownBy(recipes.counter("c").incrementAndGetAsync()::join)
        .hasCauseInstanceOf(OverloadedException.class);
  }

  /** The map of busy counters hashes the store, which is the only call between the two steps. */
  @Test
  void add_queueHasEndedButIsStillRegistered_doesNotSpinUntilItIsRemoved() {
    Queue<Runnable> onHash = new ArrayDeque<>();
    ReplicatedStore delayed = delayed();
    ReplicatedStore hashed =
        (ReplicatedStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReplicatedStore.class},
                (self, method, args) -> {
                  if (method.getName().equals("hashCode") && !onHash.isEmpty()) {
                    onHash.remove().run();
                  }
                  return method.getName().equals("equals")
                      ? self == args[0]
                      : Proxies.call(delayed, method, args);
                });
    SharedCounter counter = all.over(hashed, RecipeStores.of(hashed)).counter("c");
    List<CompletableFuture<CounterValue>> results =
        new ArrayList<>(List.of(counter.addAndGetAsync(1)));
    onHash.add(() -> results.add(counter.addAndGetAsync(2)));
    onHash.addAll(Collections.nCopies(100, () -> {}));
    onHash.add(() -> {
      throw new IllegalStateException("spinning");
    });

    respond();
    respond();

    assertThat(results).extracting(result -> result.join().value()).containsExactly(1L, 3L);
  }
}
