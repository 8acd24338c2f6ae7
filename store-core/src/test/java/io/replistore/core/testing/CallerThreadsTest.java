package io.replistore.core.testing;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.view.LiveView;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both stores without threads, when they are called by listeners and by many threads. */
@Timeout(60)
@ParameterizedClass
@ValueSource(booleans = {true, false})
class CallerThreadsTest {
  private static final int THREADS = 8;

  @AutoClose private final TestStore test = TestStore.open();

  @AutoClose
  private final ReplicatedStore plain = InMemoryStore.create(o -> o.ticker(test.clock()));

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @Parameter private boolean isPlain;

  private ReplicatedStore store() {
    return isPlain ? plain : test.store();
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.testing.RecipeCalls#all")
  void firstCallOfARecipe_inAListener_returns(Consumer<ReplicatedStore> call) {
    inListener(() -> call.accept(store()));
  }

  @Test
  void addition_inAListenerOfTheSameCounter_returns() {
    var counter = store().coordination().counter("c");
    store()
        .watch()
        .prefix(
            "/coordination/counter/",
            signal -> {
              if (!signal.events().isEmpty() && counter.get().value() == 1) {
                counter.addAndGet(10);
              }
            });

    assertThat(counter.addAndGet(1).value()).isOne();
    assertThat(counter.get().value()).isEqualTo(11);
  }

  @Test
  void future_inAListener_completes() {
    inListener(() -> store().async().kv().put("/async", "").join());
  }

  @Test
  void view_inAListener_followsTheListenersWrite() {
    LiveView view = store().watch().view(KeyRange.prefix("/v/"));
    inListener(() -> {
      store().kv().put("/v/a", "");
      assertThat(view.snapshot().size()).isOne();
    });
  }

  private void inListener(Runnable action) {
    CompletableFuture<Void> trigger = new CompletableFuture<>();
    CompletableFuture<Void> returned = trigger.thenRun(action);
    store().watch().key("/go", _ -> trigger.complete(null));
    store().kv().put("/go", "");
    assertThat(returned).isCompleted();
  }

  @Test
  void listeners_runOnTheWritersThread_oneAfterTheOther() {
    Thread writer = Thread.currentThread();
    List<String> calls = new ArrayList<>();
    store()
        .watch()
        .key("/b", _ -> calls.add("b on the writer: " + (Thread.currentThread() == writer)));

    inListener(() -> {
      store().kv().put("/b", "");
      calls.add("returned");
    });

    assertThat(calls).containsExactly("returned", "b on the writer: true");
  }

  @Test
  void blockedListener_delaysNoOtherThread() {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    threads.execute(() ->
        inListener(() -> {
          entered.complete(null);
          released.join();
        }));
    entered.join();

    HeldLock lock = store().coordination().lock("l").tryLock().orElseThrow();
    test.clock().advance(Duration.ofMinutes(1));

    assertThat(lock.isHeld()).isTrue();
    released.complete(null);
  }

  @Test
  void callbacksThatTriggerEachOther_doNotGrowTheStack() {
    HeldLock first = store().coordination().lock("l").tryLock().orElseThrow();
    List<CompletableFuture<Integer>> depths = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      depths.add(
          store()
              .coordination()
              .lock("l")
              .lockAsync(ofSeconds(1))
              .thenApply(held -> {
                held.close();
                return Thread.currentThread().getStackTrace().length;
              }));
    }

    first.close();

    assertThat(depths.getLast().join()).isEqualTo(depths.get(1).join());
  }

  @Test
  void additions_onManyThreads_allSucceed() {
    onManyThreads(
            _ -> {
              for (int i = 0; i < 200; i++) {
                store().coordination().counter("c").addAndGet(1);
              }
            })
        .join();

    assertThat(store().coordination().counter("c").get().value()).isEqualTo(THREADS * 200);
  }

  @Test
  void view_onManyThreads_followsEachWrite() {
    LiveView view = store().watch().view(KeyRange.prefix("/v/"));

    onManyThreads(
            thread -> {
              for (int i = 0; i < 200; i++) {
                long written = store().kv().put("/v/" + thread, "").revision().value();
                assertThat(view.snapshot().revision().value()).isGreaterThanOrEqualTo(written);
              }
            })
        .join();
  }

  @Test
  void sessions_openedWhileTheClockAdvances_stayAlive() {
    CompletableFuture<Void> opening =
        onManyThreads(_ -> {
          for (int i = 0; i < 25; i++) {
            try (Session session = store().coordination().openSession()) {
              assertThat(session.lock("own-" + session.lease()).tryLock()).isPresent();
            }
          }
        });

    while (!opening.isDone()) {
      test.clock().advance(ofSeconds(20));
    }

    opening.join();
  }

  private CompletableFuture<Void> onManyThreads(IntConsumer work) {
    return CompletableFuture.allOf(
        IntStream.range(0, THREADS)
            .mapToObj(thread -> CompletableFuture.runAsync(() -> work.accept(thread), threads))
            .toArray(CompletableFuture<?>[]::new));
  }
}
