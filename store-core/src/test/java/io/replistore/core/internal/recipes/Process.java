package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;

/** One of several simulated processes on the same store, each with its own clock and network. */
public final class Process implements AutoCloseable {
  public final PausableTicker ticker;
  public final FaultyStore network;
  public final ReplicatedStore store;
  private final SessionRegistry context;

  public Process(ReplicatedStore shared, ManualTicker clock) {
    ticker = new PausableTicker(clock);
    network = new FaultyStore(shared);
    store = network.view();
    context = new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, ticker));
  }

  public Coordination recipes() {
    return recipesOver(store);
  }

  /** The recipes in a namespace. */
  public Coordination recipesOver(ReplicatedStore part) {
    return new Recipes(context).over(part, RecipeStores.of(part));
  }

  /** An internal session in a namespace. */
  public BoundSession session(ReplicatedStore part, Duration ttl) {
    return context.open(RecipeStores.of(part), SessionOptions.DEFAULT.ttl(ttl));
  }

  @Override
  public void close() {
    context.close();
  }
}
