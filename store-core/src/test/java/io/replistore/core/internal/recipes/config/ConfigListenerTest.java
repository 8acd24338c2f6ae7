package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.view.RangeView;
import io.replistore.core.internal.recipes.view.ViewContext;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which listener calls occur, on a store that notifies listeners synchronously. */
class ConfigListenerTest implements ConfigListener<Limits> {
  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
  private final List<String> reported = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  private ConfigView<Limits> config() {
    return store.coordination().config("/config/", Limits::read);
  }

  @Override
  public void onChanged(ConfigVersion<Limits> now) {
    reported.add(now.value().rate() + " " + now.value().mode());
  }

  @Override
  public void onRejected(ConfigRejection rejection) {
    reported.add(rejection.cause().getMessage());
  }

  @Override
  public void onClosed(@Nullable StoreException failure) {
    reported.add("closed " + (failure == null ? "" : failure.getClass().getSimpleName()));
  }

  @Test
  void changes_areReportedOnceEachAndAtomically() {
    ConfigView<Limits> config = config();
    config.addListener(this);
    store.txn().then(Op.put("/config/rate", "7"), Op.put("/config/mode", "slow")).commit();
    store.kv().put("/config/rate", "7"); // no effective change
    store.kv().put("/config/rate", "0");
    store.kv().put("/config/mode", "slower"); // changed, but still invalid
    store.kv().put("/config/rate", "8");

    assertThat(reported)
        .containsExactly("7 slow", "rate must be 1 to 1000", "rate must be 1 to 1000", "8 slower");
  }

  @Test
  void initialConfiguration_isNotReported() {
    store.kv().put("/config/rate", "7");
    ConfigView<Limits> config = config();
    config.addListener(this);

    assertThat(reported).isEmpty();
    assertThat(config.value().rate()).isEqualTo(7);
  }

  @Test
  void reportedConfiguration_isAlreadyInEffect() {
    ConfigView<Limits> config = config();
    List<Integer> inForce = new ArrayList<>();
    config.addListener(now -> inForce.add(config.value().rate()));
    store.kv().put("/config/rate", "7");

    assertThat(inForce).containsExactly(7);
  }

  @Test
  void listenerThatThrows_doesNotAffectOthers() {
    ConfigView<Limits> config = config();
    config.addListener(now -> {
      throw new IllegalStateException("a listener's own");
    });
    config.addListener(this);
    store.kv().put("/config/rate", "7");
    store.kv().put("/config/rate", "8");

    assertThat(reported).containsExactly("7 fast", "8 fast");
  }

  @Test
  void closedSubscription_receivesNoMoreCalls() {
    ConfigView<Limits> config = config();
    Subscription subscription = config.addListener(this);
    subscription.close();
    store.kv().put("/config/rate", "7");
    config.close();

    assertThat(reported).isEmpty();
  }

  @Test
  void close_isTheLastCall() {
    ConfigView<Limits> config = config();
    config.addListener(this);
    config.close();
    config.close();
    store.kv().put("/config/rate", "7");

    assertThat(reported).containsExactly("closed ");
    assertThat(config.value().rate()).isEqualTo(100);
  }

  @Test
  void storeClose_isReportedWithItsReason() {
    config().addListener(this);
    store.close();

    assertThat(reported).containsExactly("closed StoreClosedException");
  }

  /** The action may block, and must not delay the listener that follows the view. */
  @Test
  void actionDependingOnReady_runsOnTheCallbackExecutor() {
    List<Runnable> background = new ArrayList<>();
    List<Runnable> callbacks = new ArrayList<>();
    RangeView view =
        new RangeView(
            new ViewContext(
                store.kv(),
                store.async().kv(),
                store.watch(),
                Runnable::run,
                callbacks::add,
                background::add,
                ticker,
                MemoryBudget.onHeap(),
                () -> 0,
                new BlockedRecipes(),
                new FirstLoad(store::cluster, Duration.ofSeconds(5), true, false)),
            KeyRange.prefix("/config/"),
            ViewOptions.DEFAULT,
            /* isOwn= */ true,
            ended -> {});
    view.start();
    ConfigView<Limits> config =
        new StoreConfig<>(
            withView(view),
            Bytes.utf8("/config/"),
            Limits::read,
            ConfigOptions.DEFAULT,
            new Recipes.SharedSession(
                RecipeStores.of(store),
                new Recipes(
                    new SessionRegistry(
                        RecipeStores.of(store), TestContexts.of(Runnable::run, ticker)))));
    CompletableFuture<Void> served = config.ready().thenRun(() -> reported.add("serves"));

    background.forEach(Runnable::run);
    assertThat(view.ready()).isDone();
    assertThat(reported).isEmpty();

    callbacks.forEach(Runnable::run);
    assertThat(served).isCompleted();
    assertThat(reported).containsExactly("serves");
  }

  private ReplicatedStore withView(LiveView view) {
    Watches watches =
        Proxies.of(
            Watches.class,
            store.watch(),
            (method, args) ->
                method.getName().equals("view") ? view : Proxies.call(store.watch(), method, args));
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            method.getName().equals("watch") ? watches : Proxies.call(store, method, args));
  }

  @Test
  void tooManyValues_failReadsUntilTheyAreDeleted() {
    ConfigView<Limits> config = config();
    config.addListener(this);
    for (int i = 0; i <= 100; i++) {
      int hundred = i;
      store
          .txn()
          .then(
              IntStream.range(0, 100)
                  .mapToObj(j -> Op.put("/config/x" + hundred + "." + j, ""))
                  .toArray(Op[]::new))
          .commit();
    }

    assertThatThrownBy(config::value).isInstanceOf(LimitExceededException.class);
    assertThat(config.rejected().orElseThrow().cause()).isInstanceOf(LimitExceededException.class);
    ConfigView<Limits> second = config();
    assertThatThrownBy(() -> second.ready().join())
        .hasCauseInstanceOf(LimitExceededException.class);
    assertThatThrownBy(second::value).isInstanceOf(LimitExceededException.class);

    store.kv().delete(KeyRange.prefix("/config/x"));
    store.txn().then(Op.put("/config/rate", "7"), Op.put("/config/mode", "slow")).commit();
    ticker.advance(Duration.ofSeconds(5));

    assertThat(reported).containsExactly("7 slow");
    assertThat(config.rejected()).isEmpty();
    assertThat(second.value()).isEqualTo(config.value());
  }
}
