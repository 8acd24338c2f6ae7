package io.replistore.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.Lease;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.NeedsSockets;
import io.replistore.core.time.ManualTicker;
import io.replistore.junit5.EtcdEndpoint;
import io.replistore.junit5.ReplistoreTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The example of the testing guide. */
@NeedsSockets
@ReplistoreTest
class EtcdSessionsTest {
  @Test
  void sessionExpiresForAnEtcdClient(EtcdEndpoint etcd, ManualTicker clock) {
    RemoteStoreConfig config = RemoteStoreConfig.builder().endpoints(etcd.url()).build();
    try (ReplicatedStore client = RemoteStore.open(config)) { // or jetcd, or etcdctl
      client.cluster().awaitReady(Duration.ofMinutes(1));
      Lease lease = client.leases().grant(Duration.ofMinutes(10));
      client.kv().put("/sessions/ann", "shop", o -> o.lease(lease.id()));
      assertEquals("shop", etcd.store().kv().get("/sessions/ann").utf8());

      clock.advance(Duration.ofMinutes(11));

      assertFalse(client.kv().get("/sessions/ann").exists());
    }
  }
}
