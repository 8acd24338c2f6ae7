package io.replistore.client.internal;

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
import io.replistore.core.internal.frontend.Backend;
import io.replistore.core.internal.frontend.Frontend;
import io.replistore.core.internal.frontend.StoreSettings;
import java.util.concurrent.Executor;

/** A client as the application uses it. */
final class ClientStore implements ReplicatedStore {
  private final Client client;
  private final Frontend frontend;

  ClientStore(
      Client client, Backend backend, StoreSettings settings, Frontend.Dependencies dependencies) {
    this.client = client;
    this.frontend = new Frontend(this, backend, settings, dependencies);
  }

  Frontend frontend() {
    return frontend;
  }

  @Override
  public KeyValueStore kv() {
    return frontend.calls().kv();
  }

  @Override
  public Txn txn() {
    return frontend.calls().txn();
  }

  @Override
  public Watches watch() {
    return frontend.watches();
  }

  @Override
  public Leases leases() {
    return frontend.calls().leases();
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
    return frontend.coordination();
  }

  @Override
  public AsyncStore async() {
    return frontend.calls().async();
  }

  @Override
  public AsyncStore async(Executor executor) {
    return frontend.async(executor);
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
    return frontend.namespace(prefix);
  }

  @Override
  public ReplicatedStore readOnly() {
    return frontend.readOnly();
  }

  @Override
  public void close() {
    client.close();
  }
}
