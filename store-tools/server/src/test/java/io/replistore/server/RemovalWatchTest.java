package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.raft.testing.TestCluster;
import org.junit.jupiter.api.Test;

class RemovalWatchTest {
  @Test
  void memberIsRemovedByAClient_detectsIt_andTheOthersContinue() {
    try (TestCluster cluster = TestCluster.open()) {
      Cluster leader = cluster.leader().store().cluster();
      Cluster other = cluster.followers().get(0).store().cluster();
      RemovalWatch ofLeader = RemovalWatch.watch(cluster.leader().store());
      RemovalWatch ofOther = RemovalWatch.watch(cluster.followers().get(0).store());
      assertThat(ofOther.getAsBoolean()).isFalse();

      leader.membership().forget(other.self());
      await().until(ofOther::getAsBoolean);
      assertThat(ofLeader.getAsBoolean()).isFalse();
    }
  }

  @Test
  void removedMember_needsOnlyOneCheck() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      ReplicatedStore other = cluster.followers().get(0).store();
      cluster.members().forEach(member -> RemovalWatch.watch(member.store()));

      leader.cluster().membership().forget(other.cluster().self());

      await().until(() -> RemovalWatch.watch(other).getAsBoolean());
    }
  }
}
