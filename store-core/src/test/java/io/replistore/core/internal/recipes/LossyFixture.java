package io.replistore.core.internal.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.LossyStore.Fate;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** An in-memory store, and recipes on it whose outcomes are lost as the test specifies. */
public final class LossyFixture implements AutoCloseable {
  public final ManualTicker clock = new ManualTicker();
  public final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  public final LossyStore lossy = new LossyStore(store, this::next);
  public final Coordination recipes = recipesOver(lossy.view());

  private final Deque<Fate> fates = new ArrayDeque<>();
  private boolean interrupts;

  private Fate next() {
    if (interrupts) {
      interrupts = false;
      Thread.currentThread().interrupt();
    }
    Fate fate = fates.poll();
    return fate == null ? Fate.RESPONDED : fate;
  }

  public Coordination recipesOver(ReplicatedStore part) {
    return new Recipes(
            new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, clock)))
        .over(part, RecipeStores.of(part));
  }

  /** Sets the faults of the next writes; later writes succeed. */
  public void next(Fate... planned) {
    fates.addAll(List.of(planned));
  }

  /** The next write has this fault, and interrupts the calling thread. */
  public void interruptAtNext(Fate fate) {
    interrupts = true;
    next(fate);
  }

  /**
   * The store as seen by a client that loses the outcome of one write in three, never two in a row.
   */
  public ReplicatedStore randomly(Random random) {
    Fate[] all = Fate.values();
    boolean[] lost = {false};
    return new LossyStore(
            store,
            () -> {
              lost[0] = !lost[0] && random.nextInt(3) == 0;
              return lost[0] ? all[1 + random.nextInt(all.length - 1)] : Fate.RESPONDED;
            })
        .view();
  }

  @Override
  public void close() {
    store.close();
  }
}
