package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.engine.standalone.CallerRunsDispatcher;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Creates contexts with the default limits, for recipes that run outside of a store. */
public final class TestContexts {
  private TestContexts() {}

  public static RecipeContext of(Executor executor, Ticker ticker) {
    return of(executor, executor, ticker);
  }

  public static RecipeContext of(Executor listeners, Executor own, Ticker ticker) {
    return of(listeners, own, listeners, ticker);
  }

  public static RecipeContext of(
      Executor listeners, Executor own, Executor callbacks, Ticker ticker) {
    return create(listeners, own, callbacks, ticker, /* isInline= */ true);
  }

  /** As in a store with threads, where jobs get threads of their own. */
  public static RecipeContext threaded(Executor executor, Ticker ticker) {
    return create(executor, executor, executor, ticker, /* isInline= */ false);
  }

  /**
   * Runs {@code writes} in a store without threads, whose watchers receive them only afterwards.
   */
  public static void behindWatchers(ReplicatedStore store, Runnable writes) {
    SessionSource sessions = ((SessionSource.Provider) store.coordination()).sessions();
    sessions
        .context()
        .async()
        .dispatcher()
        .atomically(() -> {
          writes.run();
          return true;
        });
  }

  private static RecipeContext create(
      Executor listeners, Executor own, Executor callbacks, Ticker ticker, boolean isInline) {
    Dispatcher dispatcher = isInline ? new CallerRunsDispatcher(ticker) : Dispatcher.on(own);
    RevisionAges ages = new RevisionAges(ticker, () -> {});
    return new RecipeContext(
        listeners,
        own,
        new AsyncCalls(callbacks, () -> {}, dispatcher, false, new LatencyRecorder(ticker)),
        ticker,
        Duration.ofSeconds(5),
        StoreLimits.DEFAULT,
        ages,
        MemoryBudget.onHeap(),
        () -> 0,
        () -> 0,
        () -> Duration.ZERO,
        new BlockedRecipes(),
        new Duties("test", ticker));
  }
}
