package io.replistore.shedlock;

import io.replistore.api.ReplicatedStore;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import org.junit.jupiter.api.AfterEach;

class RealTimeOnClientTest extends RealTimeContract {
  private final EtcdGateway gateway =
      EtcdGateway.open(follower, GatewayConfig.builder().listen("127.0.0.1:0").build());
  private final ReplicatedStore client =
      RemoteStore.open(RemoteStoreConfig.builder().endpoints(gateway.clientUrls()).build());

  @AfterEach
  void closeClient() {
    client.close();
    gateway.close();
  }

  @Override
  protected ExtensibleLockProvider getLockProvider() {
    return new ReplistoreLockProvider(client);
  }
}
