package io.replistore.spring.internal.jobs;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.job.ownership.DeclaredJobs;
import io.replistore.core.internal.recipes.job.ownership.JobSite;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.Origin;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionSource;

/** Finds out where the jobs of an application's store bean are owned and recorded. */
public final class JobSites {
  private JobSites() {}

  /** Also accepts a store with decorated recipes, whose own health then omits the jobs. */
  public static JobSite of(ReplicatedStore store) {
    Coordination recipes = store.coordination();
    return recipes instanceof SessionSource.Provider own
        ? new JobSite(
            recipes,
            own.sessions().store(),
            own.sessions().registry().blocked(),
            DeclaredJobs.of(own.sessions()),
            store)
        : new JobSite(
            recipes, new Decorated(store), new BlockedRecipes(), new DeclaredJobs(), store);
  }

  private record Decorated(ReplicatedStore store) implements RecipeStore {
    @Override
    public KeyValueStore kv() {
      return store.kv();
    }

    @Override
    public Txn txn() {
      return store.txn();
    }

    @Override
    public Watches watch() {
      return store.watch();
    }

    @Override
    public Leases leases() {
      return store.leases();
    }

    @Override
    public AsyncStore async() {
      return store.async();
    }

    @Override
    public Cluster cluster() {
      return store.cluster();
    }

    @Override
    public StoreStatus status() {
      return store.status();
    }

    @Override
    public Origin origin() {
      // A job's guard comes from the recipes behind the decorator, which know their store.
      return new Origin(() -> 0, Bytes.empty());
    }

    @Override
    public RecipeStore withReserve() {
      return this;
    }
  }
}
