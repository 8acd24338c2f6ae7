package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.view.LiveView.State;
import io.replistore.api.view.ViewOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.StarvedExecutor;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One of the store's own views, on a store that intermittently has no leader. */
class RangeViewRetryTest {
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(ticker).limits(StoreLimits.builder().watcherBacklogEventsMax(1).build()));
  private final RecordingListener listener = new RecordingListener();
  private final List<RangeView> ended = new ArrayList<>();
  private final RangeView view =
      new RangeView(
          new ViewContext(
              store.kv(),
              failing(),
              store.watch(),
              Runnable::run,
              Runnable::run,
              Runnable::run,
              ticker,
              MemoryBudget.onHeap(),
              () -> 0,
              new BlockedRecipes(),
              new FirstLoad(store::cluster, Duration.ofSeconds(5), true, false)),
          KeyRange.prefix("/a/"),
          ViewOptions.DEFAULT,
          /* isOwn= */ true,
          ended::add);
  private @Nullable StoreException failure;
  private int attempts;

  @BeforeEach
  void fill() {
    store.kv().put("/a/1", "x");
    view.addListener(listener);
  }

  @AfterEach
  void close() {
    store.close();
    assertThat(listener.misfits).isEmpty();
  }

  /** Delegates reads to the store, unless a failure is set. */
  private AsyncKeyValueStore failing() {
    AsyncKeyValueStore real = store.async().kv();
    return (AsyncKeyValueStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {AsyncKeyValueStore.class},
            (proxy, method, arguments) -> {
              attempts++;
              if (failure != null) {
                return CompletableFuture.failedFuture(failure);
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private void missChanges() {
    TestContexts.behindWatchers(
        store,
        () -> {
          store.kv().put("/a/1", "y");
          store.kv().put("/a/1", "z");
          store.kv().compact(store.kv().put("/a/2", "z").revision());
        });
  }

  @Test
  void start_withoutALeader_reportsItAndRetriesUntilThereIsOne() {
    failure = new NoLeaderException();
    view.start();

    assertThat(view.state()).isEqualTo(State.STARTING);
    assertThat(view.failure()).containsInstanceOf(failure.getClass());
    assertThat(view.snapshot()).isEmpty();
    assertThat(view.ready()).isNotDone();
    ticker.advance(Duration.ofSeconds(60));
    assertThat(attempts).isBetween(10, 25);
    failure = null;
    ticker.advance(Duration.ofSeconds(5));

    assertThat(view.state()).isEqualTo(State.LIVE);
    assertThat(view.failure()).isEmpty();
    assertThat(view.ready().join()).hasSize(1);
    assertThat(listener.calls).containsExactly("added /a/1", "ready");
  }

  @Test
  void relist_withoutALeader_keepsItsLastContent() {
    view.start();
    failure = new NoLeaderException();
    missChanges();

    assertThat(view.state()).isEqualTo(State.RELISTING);
    assertThat(view.failure()).containsInstanceOf(failure.getClass());
    assertThat(view.get("/a/1").map(KeyValue::valueUtf8)).contains("y");
    failure = null;
    ticker.advance(Duration.ofSeconds(5));

    assertThat(view.state()).isEqualTo(State.LIVE);
    assertThat(view.get("/a/1").map(KeyValue::valueUtf8)).contains("z");
    assertThat(listener.calls)
        .containsExactly(
            "added /a/1", "ready", "changed /a/1", "changed /a/1", "added /a/2", "relisted");
  }

  @Test
  void relist_unchangedContent_doesNotDoubleHeapUsage() {
    store.kv().put("/a/0", "x");
    view.start();
    KeyValue before = view.get("/a/0").orElseThrow();

    missChanges();

    assertThat(view.get("/a/1").map(KeyValue::valueUtf8)).contains("z");
    assertThat(view.get("/a/0").orElseThrow()).isSameAs(before);
  }

  @Test
  void relist_whenTheStoreHasStopped_endsTheView() {
    view.start();
    failure = new CorruptionException("on purpose");
    missChanges();

    assertThat(view.state()).isEqualTo(State.CLOSED);
    assertThat(view.failure()).containsInstanceOf(failure.getClass());
    assertThat(ended).containsExactly(view);
    assertThat(listener.calls).last().isEqualTo("closed CorruptionException");
  }

  @Test
  void close_duringTheBackoff_stopsRetrying() {
    failure = new NoLeaderException();
    view.start();
    view.close();
    int before = attempts;
    ticker.advance(Duration.ofMinutes(10));

    assertThat(attempts).isEqualTo(before);
    assertThatThrownBy(() -> view.ready().join()).hasMessageContaining("closed");
    assertThat(ended).containsExactly(view);
  }

  private RangeView viewReadBy(Executor background) {
    return new RangeView(
        new ViewContext(
            store.kv(),
            failing(),
            store.watch(),
            Runnable::run,
            Runnable::run,
            background,
            ticker,
            MemoryBudget.onHeap(),
            () -> 0,
            new BlockedRecipes(),
            new FirstLoad(store::cluster, Duration.ofSeconds(5), true, false)),
        KeyRange.prefix("/a/"),
        ViewOptions.DEFAULT,
        /* isOwn= */ true,
        ended::add);
  }

  @Test
  void range_noThreadToReadIt_isReadWhenThereIsOne() {
    StarvedExecutor background = new StarvedExecutor();
    background.failNext(1);
    RangeView late = viewReadBy(background);
    late.start();
    assertThat(late.state()).isEqualTo(State.STARTING);

    ticker.advance(Duration.ofSeconds(1));

    assertThat(late.state()).isEqualTo(State.LIVE);
  }

  @Test
  void range_readWhileItIsCompacted_isReadAgain() {
    List<Runnable> background = new ArrayList<>();
    RangeView late = viewReadBy(background::add);
    late.start();
    store.kv().compact(store.kv().put("/a/1", "y").revision());
    background.remove(0).run();

    assertThat(late.state()).isEqualTo(State.STARTING);
    ticker.advance(Duration.ofSeconds(1));
    background.remove(0).run();
    assertThat(late.get(Bytes.utf8("/a/1")).map(KeyValue::valueUtf8)).contains("y");
  }
}
