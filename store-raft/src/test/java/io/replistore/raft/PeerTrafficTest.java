package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsSockets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class PeerTrafficTest {
  private static final int VALUE_BYTES = 500_000;

  @Test
  void peerTraffic_put_countsBytesFromLeaderToFollower(@TempDir Path root) {
    // Keep the first leader even on a busy machine.
    try (TcpCluster cluster =
        TcpCluster.open(root, 2, o -> o.electionTimeout(Duration.ofSeconds(10)))) {
      ReplicatedStore follower = cluster.get(cluster.follower());
      ReplicatedStore leader = cluster.get(cluster.leader());

      leader.kv().put(Bytes.utf8("k"), Bytes.of(new byte[VALUE_BYTES]));

      await().until(() -> follower.monitoring().peerTraffic().receivedBytes() > VALUE_BYTES);
      // Bytes may arrive before the sender counts them.
      await().until(() -> leader.monitoring().peerTraffic().sentBytes() > VALUE_BYTES);
      assertThat(leader.monitoring().peerTraffic().receivedBytes())
          .isPositive()
          .isLessThan(VALUE_BYTES);
    }
  }
}
