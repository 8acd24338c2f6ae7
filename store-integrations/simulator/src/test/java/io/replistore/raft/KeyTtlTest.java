package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys with a TTL across restarts and cluster versions. {@code KeyTtlContract} has the rest. */
@Simulated(seeds = 1)
@NeedsProcesses
class KeyTtlTest {
  private static final Duration TTL = Duration.ofSeconds(20);

  @TempDir Path root;

  @Test
  void put_firstWriteOfAClusterAndAfterARestart_leavesOneLease() {
    try (TcpCluster cluster = new TcpCluster(root, 1, o -> o)) {
      cluster.start("a").kv().put("token", "1", o -> o.ttl(TTL));
      cluster.stop("a");

      ReplicatedStore store = cluster.start("a");
      store.kv().put("token", "2", o -> o.ttl(Duration.ofMillis(1)));

      assertThat(store.leases().list().leases())
          .singleElement()
          .satisfies(id -> assertThat(store.leases().timeToLive(id).granted()).hasMillis(1_500));
      assertThat(cluster.directory("a").resolve("IDENTITY")).content().startsWith("format=5");
    }
  }

  @Test
  void txn_clusterHasBootstrappedWithoutOneMember_leavesOneLeasePerKey() {
    try (TcpCluster cluster = new TcpCluster(root, 3, o -> o)) {
      cluster.bootstrap(List.of("a", "b"));
      ReplicatedStore store = cluster.get("b");

      store
          .txn()
          .then(Op.put("x", "1", o -> o.ttl(TTL)), Op.put("y", "1", o -> o.ttl(TTL.plus(TTL))))
          .commit();
      LeaseId first = store.kv().get("x").find().orElseThrow().lease();
      store.kv().touch("x", o -> o);

      assertThat(store.kv().get("x").find().orElseThrow().lease()).isNotEqualTo(first);
      assertThat(store.leases().list().leases()).hasSize(2);
      await().atMost(TTL.plusSeconds(2)).until(() -> !store.kv().get("x").exists());
      assertThat(store.kv().get("y").exists()).isTrue();
      await().atMost(TTL.plusSeconds(2)).until(() -> !store.kv().get("y").exists());
    }
  }
}
