package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Automatic compaction in an unattended cluster. */
class RaftCompactionTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void byDefault_writesInFlightExceedTheQuota_eachIsAppliedOnce() {
    StoreLimits limits = StoreLimits.builder().quotaBytes(100_000).build();
    int writes = 600;
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.limits(limits).requestTimeout(TIMEOUT)))) {
      ReplicatedStore leader = cluster.leader().store();
      List<CompletableFuture<?>> puts = new ArrayList<>();
      for (int i = 0; i < writes; i++) {
        puts.add(cluster.members().get(i % 3).store().async().kv().put("key", "x".repeat(1_000)));
      }

      puts.forEach(CompletableFuture::join);

      assertThat(leader.kv().get("key").find().orElseThrow().version()).isEqualTo(writes);
      assertThat(leader.status().liveBytes()).isLessThanOrEqualTo(limits.quotaBytes());
      assertThat(leader.status().alarms()).isEmpty();
      cluster.awaitConverged();
    }
  }

  @Test
  void keepFor_membersAreReplacedWithinTheRetention_compacts() {
    Duration retained = Duration.ofSeconds(10);
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.autoCompaction(AutoCompaction.keepFor(retained))))) {
      long begin = System.nanoTime();
      Revision written = cluster.leader().store().kv().put("key", "value").revision();
      int[] replaced = {0};

      await()
          .atMost(TIMEOUT.multipliedBy(2))
          .until(() -> {
            TestMember member = cluster.members().get(replaced[0]++ % 3);
            member.stop();
            member.loseDisk();
            member.restart().cluster().awaitReady(TIMEOUT);
            return member.store().status().compactRevision().filter(written::equals).isPresent();
          });

      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(retained);
    }
  }
}
