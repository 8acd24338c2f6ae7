package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.CountingTicker;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;

/** The recipes of one process on a {@link ScriptedStore}, with a manual clock and no threads. */
public abstract class ScriptedFixture {
  protected static final Duration TTL = SessionOptions.DEFAULT.ttl();
  protected static final Duration LONG = Duration.ofMinutes(1);

  /** The longest pause before a first retry. */
  protected static final Duration BACKOFF = Duration.ofMillis(100);

  protected static final WatchSignal COMPACTED =
      new WatchSignal.Compacted(Revision.of(1), Revision.of(2));

  protected final ManualTicker clock = new ManualTicker();

  /** The store as other processes see it, without faults. */
  protected final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  protected final ScriptedStore script = new ScriptedStore(store);

  /** Runs the application's listeners. */
  protected volatile Executor listeners = Runnable::run;

  /** See {@link RecipeContext#epoch}. */
  protected final AtomicLong epoch = new AtomicLong();

  /** See {@link RecipeContext#stall}. */
  protected volatile Supplier<Duration> stall = () -> Duration.ZERO;

  protected final CountingTicker ticker = new CountingTicker(clock);
  protected final SessionRegistry registry =
      new SessionRegistry(RecipeStores.of(script.view()), context());
  protected final Coordination recipes =
      new Recipes(registry).over(script.view(), RecipeStores.of(script.view()));

  private RecipeContext context() {
    RecipeContext plain = TestContexts.of(Runnable::run, clock);
    return new RecipeContext(
        task -> listeners.execute(task),
        plain.own(),
        plain.async(),
        ticker,
        plain.requestTimeout(),
        plain.limits(),
        plain.ages(),
        plain.memory(),
        () -> revision().value(),
        epoch::get,
        () -> stall.get(),
        plain.blocked(),
        plain.duties());
  }

  @AfterEach
  protected final void closeStore() {
    try (store;
        registry) {
      script.assertPlayed();
    }
  }

  protected final Revision revision() {
    return store.kv().get("any").revision();
  }

  /** Compacts away all revisions so far. */
  protected final void compact() {
    store.kv().compact(store.kv().put("other", "").revision(), o -> o.physically());
  }

  /** The keys below {@code /coordination/directory}. */
  protected final List<KeyValue> keys(String directory) {
    return store.kv().range(KeyRange.prefix("/coordination/" + directory + "/")).keyValues();
  }

  protected final BoundSession defaultSession() {
    return new BoundSession(registry.shared().join(), RecipeStores.of(script.view()), registry);
  }

  /** Writes the fencing key of the default session, as the rollback of another request does. */
  protected final void moveFence() {
    store.txn().then(defaultSession().fenceKey().move()).commit();
  }

  /** Leaves the default session space for {@code count} holds and waits, if it has none now. */
  protected final void limitSessionTo(int count) {
    SessionLease lease = registry.shared().join();
    for (int i = count; i < SessionLease.DEPENDENTS_MAX; i++) {
      lease.add(
          new SessionLease.Dependent() {
            @Override
            public void onLeaseEnd(LossReason reason) {}
          });
    }
  }

  /** Checks that only the default session is left, with nothing attached. Must be the last step. */
  protected final void assertNoLeaks() {
    limitSessionTo(1);
    assertThatCode(registry.shared().join()::checkSpace)
        .as("dependents of the session")
        .doesNotThrowAnyException();
    assertThat(store.metrics().watchers()).as("watchers").isZero();
    assertThat(ticker.scheduled()).as("timers, with the session's renewal and expiry").isEqualTo(2);
  }

  /** The failure of a future that must have failed already. */
  protected static Throwable failureOf(CompletableFuture<?> future) {
    assertThat(future).isCompletedExceptionally();
    return catchThrowable(future::join).getCause();
  }

  /** The result of a future that must have completed already. */
  protected static <T> T resultOf(CompletableFuture<T> future) {
    assertThat(future).isCompleted();
    return future.join();
  }
}
