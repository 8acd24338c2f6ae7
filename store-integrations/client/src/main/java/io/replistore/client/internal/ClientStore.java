package io.replistore.client.internal;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.internal.UsageSource;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Leases;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.watch.Watches;
import io.replistore.core.frontend.Callbacks;
import io.replistore.core.frontend.TxnBuilder;
import io.replistore.core.recipes.coordination.InternalAccess;
import io.replistore.core.recipes.request.ReserveAccess;
import io.replistore.core.recipes.scope.ScopedStore;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A client as the application uses it, or as the library does; see {@link InternalAccess}. */
final class ClientStore implements ReplicatedStore, InternalAccess, ReserveAccess {
  private final Client client;
  private final RemoteKeyValues keyValues;
  private final RemoteLeases leases;
  private final Watches watches;
  private final AsyncStore async;
  private final @Nullable ClientStore inner;

  /** {@code inner} is null for the library's own variant. */
  ClientStore(
      Client client,
      RemoteKeyValues keyValues,
      RemoteLeases leases,
      Watches watches,
      Callbacks callbacks,
      @Nullable ClientStore inner) {
    this.client = client;
    this.keyValues = keyValues;
    this.leases = leases;
    this.watches = watches;
    this.async =
        new Async(
            client, keyValues, callbacks, keyValues.async(callbacks), leases.async(callbacks));
    this.inner = inner;
  }

  @Override
  public KeyValueStore kv() {
    return keyValues;
  }

  @Override
  public Txn txn() {
    return new TxnBuilder(keyValues::commit);
  }

  @Override
  public Watches watch() {
    return watches;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Cluster cluster() {
    return client.cluster();
  }

  @Override
  public Maintenance maintenance() {
    return RemoteCluster.RESTRICTION.noMaintenance();
  }

  @Override
  public Coordination coordination() {
    return client.recipes().over(this);
  }

  @Override
  public AsyncStore async() {
    return async;
  }

  @Override
  public AsyncStore async(Executor executor) {
    Callbacks callbacks = client.callbacksOn(Objects.requireNonNull(executor, "executor"));
    return new Async(
        client, keyValues, callbacks, keyValues.async(callbacks), leases.async(callbacks));
  }

  @Override
  public ReplicatedStore inner() {
    return inner == null ? this : inner;
  }

  @Override
  public ReplicatedStore reserve() {
    return client.reserve();
  }

  @Override
  public StoreStatus status() {
    return client.status();
  }

  @Override
  public StoreMetrics metrics() {
    return client.metrics();
  }

  @Override
  public Monitoring monitoring() {
    return client.monitoring();
  }

  @Override
  public ReplicatedStore namespace(Bytes prefix) {
    return ScopedStore.namespace(this, prefix, client.recipes());
  }

  @Override
  public ReplicatedStore readOnly() {
    return ScopedStore.readOnly(this, client.recipes());
  }

  @Override
  public void close() {
    client.close();
  }

  private record Async(
      Client client,
      RemoteKeyValues keyValues,
      Callbacks callbacks,
      AsyncKeyValueStore kv,
      AsyncLeases leases)
      implements UsageSource, AsyncStore {
    @Override
    public Usage usage(KeyRange keys, int prefixLength) {
      return client.usage().usage(keys, prefixLength);
    }

    @Override
    public CompletableFuture<TxnResult> txn(TxnRequest request, UnaryOperator<TxnOptions> options) {
      return keyValues
          .waits()
          .later(
              Operation.TXN,
              callbacks,
              () -> keyValues.sendTxn(request, options.apply(TxnOptions.DEFAULT)));
    }
  }
}
