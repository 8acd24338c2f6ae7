package io.replistore.core.internal.recipes;

import io.replistore.api.StoreLimits;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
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

  private static RecipeContext create(
      Executor listeners, Executor own, Executor callbacks, Ticker ticker, boolean isInline) {
    RevisionAges ages = new RevisionAges(ticker, () -> {});
    return new RecipeContext(
        listeners,
        own,
        new AsyncCalls(callbacks, () -> {}, isInline, false, new LatencyRecorder(ticker)),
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
