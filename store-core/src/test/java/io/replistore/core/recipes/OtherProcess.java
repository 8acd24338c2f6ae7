package io.replistore.core.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.core.recipes.coordination.Recipes;
import io.replistore.core.recipes.coordination.Recipes.SharedSession;
import io.replistore.core.recipes.session.SessionRegistry;
import io.replistore.core.recipes.session.SessionSource;
import io.replistore.core.time.ManualTicker;

/** A process that uses a store in memory, with a session of its own, and can be paused or die. */
public final class OtherProcess {
  private final PausableTicker ticker;
  private final SessionSource sessions;
  private final Coordination recipes;

  public OtherProcess(ReplicatedStore store, ManualTicker clock) {
    this(store, store, clock);
  }

  /** One that has its session from {@code store}, and sees {@code part} of it, or sees it so. */
  public OtherProcess(ReplicatedStore store, ReplicatedStore part, ManualTicker clock) {
    ticker = new PausableTicker(clock);
    Recipes all = new Recipes(new SessionRegistry(store, TestContexts.of(Runnable::run, ticker)));
    sessions = new SharedSession(part, all);
    recipes = all.over(part);
  }

  /** Its default session, for recipes that a test puts together itself. */
  public SessionSource sessions() {
    return sessions;
  }

  public Coordination recipes() {
    return recipes;
  }

  /** Nothing is renewed from now on. */
  public void pause() {
    ticker.pause();
  }

  public void wakeUp() {
    ticker.wakeUp();
  }
}
