package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.core.NeedsSockets;
import org.junit.jupiter.api.Test;

/** Over real TCP. {@code ConfiguredPeersTest} in store-simulator has the other cases. */
@NeedsSockets
class ConfiguredPeersTcpTest extends ConfiguredPeersFixture {
  @Test
  void peersAdded_emptyInstancesStart_growsToThreeVotersWithTheData() {
    startAlone(0).close();
    ReplicatedStore first = start(0, this::withPeers);
    assertThat(first.status().alarms()).containsExactly(Alarm.PEERS_MISSING);
    assertThat(first.cluster().localHealth().healthy()).isFalse();

    awaitData(start(1, this::withPeers), "n0");
    assertThat(voters(first)).as("two voters would be less available than one").isOne();
    ReplicatedStore third = start(2, this::withPeers);

    await().until(() -> voters(third) == 3 && first.cluster().health().isHealthy());
    first.close();
    awaitData(third, "n0");
  }
}
