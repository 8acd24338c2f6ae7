package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.time.Duration;

/** One member of a production cluster with TLS. Compiled but not run: it needs three machines. */
final class DeploymentExample {
  private DeploymentExample() {}

  static ReplicatedStore openNodeA() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("node-a", "10.0.0.1:7400")
            .peers("node-a=10.0.0.1:7400", "node-b=10.0.0.2:7400", "node-c=10.0.0.3:7400")
            .tls(
                TlsConfig.pemFiles(
                    Path.of("/etc/orders/node-a.pem"),
                    Path.of("/etc/orders/node-a.key.pem"),
                    Path.of("/etc/orders/ca.pem")))
            .dataDirectory(Path.of("/data/orders"))
            .build();
    ReplicatedStore store = RaftStore.open(config);
    return store;
  }

  static void printHealth(ReplicatedStore store) {
    store.cluster().awaitReady(Duration.ofMinutes(1));
    ClusterHealth health = store.cluster().health();
    System.out.println("leader " + health.leader() + ", healthy: " + health.isHealthy());
  }
}
