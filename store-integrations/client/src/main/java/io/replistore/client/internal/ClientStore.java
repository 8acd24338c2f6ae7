package io.replistore.client.internal;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.core.internal.frontend.Backend;
import io.replistore.core.internal.frontend.Frontend;
import io.replistore.core.internal.frontend.FrontendStore;
import io.replistore.core.internal.frontend.StoreSettings;

/** A client as the application uses it. */
final class ClientStore extends FrontendStore {
  private final Client client;
  private final Frontend frontend;

  ClientStore(
      Client client, Backend backend, StoreSettings settings, Frontend.Dependencies dependencies) {
    this.client = client;
    this.frontend = new Frontend(this, backend, settings, dependencies);
  }

  @Override
  protected Frontend frontend() {
    return frontend;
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
  public void close() {
    client.close();
  }
}
