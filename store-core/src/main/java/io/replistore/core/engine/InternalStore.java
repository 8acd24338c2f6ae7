package io.replistore.core.engine;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.watch.Watches;
import io.replistore.core.frontend.TxnBuilder;
import io.replistore.core.recipes.request.ReserveAccess;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A store as the library itself uses it; see {@link
 * io.replistore.core.recipes.coordination.InternalAccess#inner}.
 *
 * @param store the store as the application uses it
 * @param watch watches on threads of the library
 * @param async completes futures on those threads
 * @param committer commits transactions, with or without the reserve
 * @param leases grants leases, with or without the reserve
 */
record InternalStore(
    StoreEngine store, Watches watch, AsyncStore async, TxnCommitter committer, Leases leases)
    implements ReplicatedStore, ReserveAccess {
  @Override
  public ReplicatedStore reserve() {
    return store.reserve();
  }

  @Override
  public KeyValueStore kv() {
    return store.kv();
  }

  @Override
  public Txn txn() {
    return new TxnBuilder(committer::commit);
  }

  @Override
  public Cluster cluster() {
    return store.cluster();
  }

  @Override
  public Maintenance maintenance() {
    return store.maintenance();
  }

  @Override
  public Coordination coordination() {
    return store.coordination();
  }

  @Override
  public AsyncStore async(Executor executor) {
    return store.async(executor);
  }

  @Override
  public StoreStatus status() {
    return store.status();
  }

  @Override
  public StoreMetrics metrics() {
    return store.metrics();
  }

  @Override
  public Monitoring monitoring() {
    return store.monitoring();
  }

  @Override
  public ReplicatedStore namespace(Bytes prefix) {
    return store.namespace(prefix);
  }

  @Override
  public ReplicatedStore readOnly() {
    return store.readOnly();
  }

  @Override
  public void close() {
    store.close();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a store creates each of its views once
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  /**
   * Recipes use this in keys. With a record's own method, the JDK would retain our class loader.
   */
  @Override
  public int hashCode() {
    return store.hashCode();
  }
}
