package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;

/** Creates hosts on the clock and the threads of a store. */
public final class Hosts {
  private Hosts() {}

  public static JobHost on(ReplicatedStore store) {
    return on(store, store.coordination());
  }

  /** A host that joins through {@code recipes}. */
  static JobHost on(ReplicatedStore store, SessionRecipes recipes) {
    SessionSource sessions = ((SessionSource.Provider) store.coordination()).sessions();
    return new JobHost(
        JobSite.of(recipes, sessions),
        JobThreads.of(sessions.context()),
        ElectionEvents.NONE,
        Duration.ofHours(1));
  }
}
