package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.core.recipes.TestContexts;
import io.replistore.core.recipes.coordination.RecipeStores;
import io.replistore.core.recipes.coordination.Recipes;
import io.replistore.core.recipes.request.RecipeStore;
import io.replistore.core.recipes.session.SessionRegistry;
import io.replistore.core.time.SystemTicker;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A {@link LossyInstance} whose recipes act as in a store with threads. Otherwise a job would run
 * on the timer thread, where it blocks the renewals of its session.
 */
final class ThreadedInstance extends LossyInstance {
  final Coordination threaded;

  private final SessionRegistry sessions;
  private final SystemTicker timer = new SystemTicker("threaded-instance-timer");
  private final ExecutorService pool = Executors.newCachedThreadPool();

  ThreadedInstance(Dice dice, ReplicatedStore shared, String name) {
    super(dice, shared, name);
    RecipeStore store = RecipeStores.behind(recipes);
    sessions = new SessionRegistry(store, TestContexts.threaded(pool, timer));
    threaded = new Recipes(sessions).over(shared, store);
  }

  @Override
  public void close() {
    sessions.close();
    timer.close();
    pool.shutdown();
    super.close();
  }
}
