package io.replistore.core.internal.frontend;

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
import org.jspecify.annotations.Nullable;

/**
 * The {@link RecipeStore} of a whole member or client.
 *
 * @param owner the store as the application uses it
 * @param reserve the variant with the reserve; null if this is that variant
 */
record RootRecipeStore(
    ReplicatedStore owner,
    Origin origin,
    StoreCalls calls,
    Watches watch,
    @Nullable RecipeStore reserve)
    implements RecipeStore {
  @Override
  public KeyValueStore kv() {
    return calls.kv();
  }

  @Override
  public Txn txn() {
    return calls.txn();
  }

  @Override
  public Leases leases() {
    return calls.leases();
  }

  @Override
  public AsyncStore async() {
    return calls.async();
  }

  @Override
  public Cluster cluster() {
    return owner.cluster();
  }

  @Override
  public StoreStatus status() {
    return owner.status();
  }

  @Override
  public RecipeStore withReserve() {
    return reserve == null ? this : reserve;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a store creates each of its variants once
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  /**
   * Recipes use this in keys. With a record's own method, the JDK would retain our class loader.
   */
  @Override
  public int hashCode() {
    return owner.hashCode();
  }
}
