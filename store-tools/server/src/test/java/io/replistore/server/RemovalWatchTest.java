package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.Cluster;
import io.replistore.raft.testing.TestCluster;
import org.junit.jupiter.api.Test;

class RemovalWatchTest {
  @Test
  void memberIsRemovedByAClient_noticesThat_theOthersResume() {
    try (TestCluster cluster = TestCluster.open()) {
      Cluster leader = cluster.leader().store().cluster();
      Cluster other = cluster.followers().get(0).store().cluster();
      RemovalWatch ofLeader = RemovalWatch.watch(leader);
      RemovalWatch ofOther = RemovalWatch.watch(other);
      assertThat(ofOther.getAsBoolean()).isFalse();

      leader.membership().forget(other.self());
      await().until(ofOther::getAsBoolean);
      assertThat(ofLeader.getAsBoolean()).isFalse();
    }
  }
}
