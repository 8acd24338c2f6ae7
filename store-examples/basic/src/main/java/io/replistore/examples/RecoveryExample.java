package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftRecovery;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;

/** Recovers a cluster from quorum loss, or from a backup. */
final class RecoveryExample {
  private RecoveryExample() {}

  /** The configuration of each instance of an application, which are called orders-0 and so on. */
  static RaftStoreConfig deployed(String host, Path directory) {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self(host, host + ".orders-store.prod.svc:7400")
        .bindHost("127.0.0.1")
        .discover(Discovery.dns("orders-store.prod.svc", 7400))
        .voters(3) // 1, 3, 5 or 7
        .dataDirectory(directory)
        .build();
  }

  /** Recovers from the data of a surviving member. */
  static ReplicatedStore recover(RaftStoreConfig config, Path survivor) {
    // config names an empty directory.
    DirectorySummary summary = RaftRecovery.forceNewCluster(config, survivor);
    System.out.println("recovered at revision " + summary.revision());
    return RaftStore.open(config);
  }

  /** Changes a copy of what is in a backup, in memory. */
  static void tryOut() {
    try (ReplicatedStore store = InMemoryStore.restore(Backup.open(Path.of("/backup/orders")))) {
      store.kv().put("/config/rate", "200");
    }
  }

  /** Recovers from a backup. */
  static ReplicatedStore restore(RaftStoreConfig config, Path backup) {
    RaftRecovery.restore(config, backup);
    return RaftStore.open(config);
  }
}
