package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.watch.Watches;

/**
 * A store, or a scope of one, as recipes use it. Watch handlers and dependent stages run on threads
 * that the application cannot block, so they must not block or call application code.
 *
 * <p>Instances for the same scope of the same store are equal, so that recipes can share state.
 */
public interface RecipeStore {
  KeyValueStore kv();

  Txn txn();

  Watches watch();

  Leases leases();

  AsyncStore async();

  Cluster cluster();

  StoreStatus status();

  /** The prefix of this scope's keys in the whole store; empty outside a namespace. */
  default Bytes prefix() {
    return origin().prefix();
  }

  /** Binds the guards and operations that the application receives to this scope. */
  Origin origin();

  /**
   * The same scope with a reserve above the quota for transactions and lease grants. Only for small
   * writes that must precede deletes, such as the claim on a queue item and its session.
   */
  RecipeStore withReserve();
}
