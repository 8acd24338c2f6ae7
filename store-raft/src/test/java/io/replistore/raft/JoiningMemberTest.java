package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.internal.tls.TestCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A joining member may know only some peers, and not the leader, which has a snapshot. */
class JoiningMemberTest {
  private static final int SNAPSHOT_ENTRIES = 100;

  @TempDir Path root;

  private void join(
      BiFunction<TcpCluster, RaftStoreConfig.Builder, RaftStoreConfig.Builder> contacts) {
    try (TcpCluster cluster = TcpCluster.open(root, 3, o -> o.snapshotEntries(SNAPSHOT_ENTRIES))) {
      ReplicatedStore leader = cluster.get(cluster.leader());
      for (int i = 0; i < 3 * SNAPSHOT_ENTRIES; i++) {
        leader.kv().put("k", "" + i);
      }
      cluster.awaitLogsTruncated();
      String address = "127.0.0.1:" + TcpCluster.freePorts(1).get(0);
      RaftStoreConfig.Builder config =
          cluster
              .config(cluster.leader())
              .self("joining", address)
              .peers()
              .dataDirectory(root.resolve("joining"));
      try (ReplicatedStore joining = RaftStore.open(contacts.apply(cluster, config).build())) {
        leader.cluster().membership().addLearner(MemberId.of("joining"), address);

        await().until(() -> joining.kv().get("k", o -> o.serializable()).exists());
        await()
            .untilAsserted(
                () -> assertThat(joining.metrics().snapshots().installed()).isPositive());
      }
    }
  }

  @Test
  @NeedsSockets
  void open_onlyAFollowerIsKnown_receivesTheLeadersSnapshot() {
    join((cluster, o) -> {
      String follower = cluster.follower();
      return o.join(follower + "=" + cluster.address(follower));
    });
  }

  @Test
  @NeedsSockets
  void open_onlyDiscovery_receivesTheLeadersSnapshot() {
    join((cluster, o) -> o.discover(Discovery.of(cluster.address(cluster.follower()))));
  }

  /** The first request goes to an address whose member name is unknown. */
  @Test
  @NeedsSockets
  void open_autopilotWithTls_isAdmittedAutomatically() {
    UnaryOperator<RaftStoreConfig.Builder> options =
        o ->
            o.voters(1)
                .autopilotGracePeriod(Duration.ofSeconds(3))
                .tls(TestCertificates.config("member", "ca"));
    try (TcpCluster cluster = TcpCluster.open(root, 1, options)) {
      cluster.get("a").kv().put("k", "v");
      RaftStoreConfig config =
          cluster
              .config("a")
              .self("joining", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
              .peers()
              .discover(Discovery.of(cluster.address("a")))
              .dataDirectory(root.resolve("joining"))
              .build();
      try (ReplicatedStore joining = RaftStore.open(config)) {
        joining.cluster().awaitReady(Duration.ofMinutes(1));
        assertThat(joining.kv().get("k").utf8()).isEqualTo("v");
        assertThat(cluster.get("a").cluster().members()).hasSize(2);
      }
    }
  }
}
