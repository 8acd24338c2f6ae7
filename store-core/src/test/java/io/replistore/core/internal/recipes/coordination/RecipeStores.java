package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.runtime.Origin;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.lang.reflect.Proxy;

/** Supplies the {@link RecipeStore} for recipes that a test builds itself. */
public final class RecipeStores {
  private RecipeStores() {}

  /** The one that {@code store} gives its recipes; for a proxy, one that calls the proxy. */
  public static RecipeStore of(ReplicatedStore store) {
    return Proxy.isProxyClass(store.getClass())
        ? new Intercepted(store)
        : ((StoreCoordination) store.coordination()).sessions.store();
  }

  /** Has no reserve, which would bypass the proxy. */
  private record Intercepted(ReplicatedStore proxy) implements RecipeStore {
    @Override
    public KeyValueStore kv() {
      return proxy.kv();
    }

    @Override
    public Txn txn() {
      return proxy.txn();
    }

    @Override
    public Watches watch() {
      return proxy.watch();
    }

    @Override
    public Leases leases() {
      return proxy.leases();
    }

    @Override
    public AsyncStore async() {
      return proxy.async();
    }

    @Override
    public Cluster cluster() {
      return proxy.cluster();
    }

    @Override
    public StoreStatus status() {
      return proxy.status();
    }

    @Override
    public Origin origin() {
      return ((StoreCoordination) proxy.coordination()).sessions.store().origin();
    }

    @Override
    public RecipeStore withReserve() {
      return this;
    }
  }
}
