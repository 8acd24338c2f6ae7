package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.StoreLimits;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Ages;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What recipes need besides a store.
 *
 * @param listeners calls the listeners of recipes, which may block
 * @param own runs the library's own tasks
 * @param async completes the futures that the application receives
 * @param ticker the clock for renewals and timeouts
 * @param requestTimeout how long a request without its own timeout may take
 * @param limits the limits of the store
 * @param ages the ages of the store's revisions
 * @param memory the memory budget of the store
 * @param revision a recent committed revision, or 0; sends no request
 * @param epoch increases when a repair begins; revisions of different epochs are not comparable
 * @param stall how long this member has been unable to apply writes; zero if it can
 * @param blocked where long-lived recipes report that they cannot work
 * @param duties where recipes report their cleanup
 * @param events where recipes report losses and other events
 * @param renewals the store's lease clock, if sessions can reach it without a request
 * @param subscribers calls the listeners of topics, on the threads of watch listeners
 * @param ends where subscriptions report their end
 */
public record RecipeContext(
    Executor listeners,
    Executor own,
    AsyncCalls async,
    Ticker ticker,
    Duration requestTimeout,
    StoreLimits limits,
    Ages ages,
    MemoryBudget memory,
    LongSupplier revision,
    LongSupplier epoch,
    Supplier<Duration> stall,
    BlockedRecipes blocked,
    Duties duties,
    RecipeEvents events,
    LocalRenewals renewals,
    Executor subscribers,
    UnhandledEnds ends) {

  /** A context that reports its events to the timings of {@code async}. */
  public RecipeContext(
      Executor listeners,
      Executor own,
      AsyncCalls async,
      Ticker ticker,
      Duration requestTimeout,
      StoreLimits limits,
      Ages ages,
      MemoryBudget memory,
      LongSupplier revision,
      LongSupplier epoch,
      Supplier<Duration> stall,
      BlockedRecipes blocked,
      Duties duties) {
    this(
        listeners,
        own,
        async,
        ticker,
        requestTimeout,
        limits,
        ages,
        memory,
        revision,
        epoch,
        stall,
        blocked,
        duties,
        new RecipeEvents(async.timings(), ticker),
        LocalRenewals.NONE,
        listeners,
        new UnhandledEnds(blocked, ticker));
  }

  /**
   * Runs a task that blocks, on the recipe or the callback threads, whichever is free first.
   * Application code that waits for the task may occupy all threads of either pool.
   */
  public void runBlocking(Runnable task) {
    Runnable once = Tasks.onlyOnce(task);
    Tasks.executeOrRun(listeners, once);
    async.threads().execute(once);
  }
}
