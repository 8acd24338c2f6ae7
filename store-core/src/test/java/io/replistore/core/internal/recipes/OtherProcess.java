package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.coordination.Recipes.SharedSession;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.ManualTicker;

/** A simulated process with its own session on an in-memory store. It can be paused or killed. */
public final class OtherProcess {
  private final PausableTicker ticker;
  private final SessionSource sessions;
  private final Coordination recipes;

  public OtherProcess(ReplicatedStore store, ManualTicker clock) {
    this(store, store, clock);
  }

  /** Takes its session from {@code store}, and accesses the data through {@code part}. */
  public OtherProcess(ReplicatedStore store, ReplicatedStore part, ManualTicker clock) {
    ticker = new PausableTicker(clock);
    Recipes all =
        new Recipes(
            new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, ticker)));
    sessions = new SharedSession(RecipeStores.of(part), all);
    recipes = all.over(part, RecipeStores.of(part));
  }

  /** Its default session, for recipes that a test builds itself. */
  public SessionSource sessions() {
    return sessions;
  }

  public Coordination recipes() {
    return recipes;
  }

  /** Stops renewing its lease. */
  public void pause() {
    ticker.pause();
  }

  public void wakeUp() {
    ticker.wakeUp();
  }
}
