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
import io.replistore.api.internal.MemberExtensions;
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
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.TxnBuilder;
import io.replistore.core.internal.frontend.scope.ScopedStore;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** A client as the application uses it. */
final class ClientStore implements ReplicatedStore {
  private final Client client;
  private final RemoteKeyValues keyValues;
  private final RemoteLeases leases;
  private final Watches watches;
  private final AsyncStore async;

  ClientStore(
      Client client,
      RemoteKeyValues keyValues,
      RemoteLeases leases,
      Watches watches,
      Callbacks callbacks) {
    this.client = client;
    this.keyValues = keyValues;
    this.leases = leases;
    this.watches = watches;
    this.async = new Async(client, keyValues, leases, callbacks);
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
    return client.recipes().over(this, client.recipeStore());
  }

  @Override
  public AsyncStore async() {
    return async;
  }

  @Override
  public AsyncStore async(Executor executor) {
    Callbacks callbacks = client.callbacksOn(Objects.requireNonNull(executor, "executor"));
    return new Async(client, keyValues, leases, callbacks);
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
    return ScopedStore.namespace(this, client.recipeStore(), prefix, client.recipes());
  }

  @Override
  public ReplicatedStore readOnly() {
    return ScopedStore.readOnly(this, client.recipeStore(), client.recipes());
  }

  @Override
  public void close() {
    client.close();
  }

  record Async(
      Client client,
      RemoteKeyValues keyValues,
      Callbacks callbacks,
      AsyncKeyValueStore kv,
      AsyncLeases leases)
      implements MemberExtensions, AsyncStore {
    Async(Client client, RemoteKeyValues keyValues, RemoteLeases leases, Callbacks callbacks) {
      this(client, keyValues, callbacks, keyValues.async(callbacks), leases.async(callbacks));
    }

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
