package io.replistore.gateway.service.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemberMetadataTest {
  private static final List<String> URLS = List.of("http://b:2379", "http://b:2380");

  private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(1);

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  private Subscription follow(ReplicatedStore store, Duration calm) {
    return metadata(store, calm).follow(() -> URLS, new DelayedExecutor(threads, threads));
  }

  private static MemberMetadata metadata(ReplicatedStore store, Duration calm) {
    return new MemberMetadata(store, new EtcdIds("c", store.cluster().self()), calm);
  }

  private static List<String> clientUrls(ReplicatedStore requested, MemberId member) {
    return metadata(requested, MemberMetadata.CALM).read(o -> o).clientUrls(member);
  }

  @Test
  void clientUrls_areKnownToTheOthers_alsoWhenTheMemberIsDown() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember down = cluster.followers().get(0);
      MemberId id = down.store().cluster().self();
      ReplicatedStore other = cluster.leader().store();
      try (var _ = follow(down.store(), Duration.ZERO)) {
        await().until(() -> clientUrls(other, id).equals(URLS));
      }
      down.stop();

      assertThat(clientUrls(other, id)).isEqualTo(URLS);
    }
  }

  @Test
  void newCluster_onlyClientsAdvanceTheRevision() {
    try (TestCluster cluster = TestCluster.open();
        Subscription _ = follow(cluster.leader().store(), MemberMetadata.CALM)) {
      // The immediate work is done, by a timer and a task; one more timer is pending.
      await().until(() -> threads.getCompletedTaskCount() >= 2 && threads.getQueue().size() == 1);

      assertThat(cluster.leader().store().kv().put("a", "1").revision().value()).isEqualTo(2);
    }
  }
}
