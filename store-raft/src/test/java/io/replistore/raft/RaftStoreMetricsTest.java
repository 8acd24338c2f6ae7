package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.NeedsSockets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class RaftStoreMetricsTest {
  private static final int ENTRIES = 200;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Bytes KEY = Bytes.utf8("k");

  @TempDir Path root;

  /** Keeps the first leader even on a busy machine. */
  private static RaftStoreConfig.Builder calm(RaftStoreConfig.Builder options) {
    return options.electionTimeout(Duration.ofSeconds(10)).requestTimeout(TIMEOUT);
  }

  @Test
  void metrics_memberFallsBehindAndCatchesUp_reportBoth() {
    try (TcpCluster cluster =
        TcpCluster.open(root, 3, o -> o.snapshotEntries(20).requestTimeout(TIMEOUT))) {
      String late = cluster.follower();
      cluster.any().kv().put("first", "1");
      cluster.stop(late);
      for (int i = 0; i < ENTRIES; i++) {
        cluster.any().kv().put("k" + i, "v");
      }

      await().until(() -> lags(cluster).getOrDefault(MemberId.of(late), 0L) >= ENTRIES);
      cluster.awaitLogsTruncated();
      assertThat(cluster.any().metrics().snapshots().made()).isPositive();
      // Two of three members are up, so both have all acknowledged writes.
      await().until(() -> lags(cluster).containsValue(0L));

      ReplicatedStore back = cluster.start(late);
      assertThat(back.kv().range(KeyRange.prefix("k")).count()).isEqualTo(ENTRIES);
      assertThat(back.metrics().snapshots().installed()).isEqualTo(1);
      assertThat(back.metrics().snapshots().lastIndex()).isPositive();
      await().untilAsserted(() -> assertThat(lags(cluster).values()).containsExactly(0L, 0L));

      // Loading a local snapshot does not count as an install.
      cluster.stop(late);
      assertThat(cluster.start(late).metrics().snapshots())
          .matches(snapshots -> snapshots.installed() == 0 && snapshots.lastIndex() > 0);
    }
  }

  /** As reported by the current leader, which may have changed on a busy machine. */
  private static Map<MemberId, Long> lags(TcpCluster cluster) {
    return cluster.get(cluster.leader()).metrics().followerLags();
  }

  @Test
  void metrics_ofAFollower_reportItsState() {
    try (TcpCluster cluster = TcpCluster.open(root, 3, RaftStoreMetricsTest::calm)) {
      ReplicatedStore follower = cluster.get(cluster.follower());
      follower.watch().prefix("", signal -> {});
      follower.kv().put("k", "v");
      StoreMetrics metrics = follower.metrics();

      assertThat(metrics.member()).isEqualTo(follower.status().member());
      assertThat(metrics.watchers()).isEqualTo(1);
      assertThat(metrics.commitIndex()).isGreaterThanOrEqualTo(metrics.appliedIndex());
      assertThat(metrics.appliedIndex()).isPositive();
      assertThat(metrics.leaderChanges()).isPositive();
      assertThat(metrics.followerLags()).isEmpty();
      assertThat(metrics.log().entries()).isEqualTo(metrics.log().lastIndex());
      assertThat(metrics.log().bytes()).isPositive();
      assertThat(metrics.pendingChanges()).isZero();
    }
  }

  @Test
  void monitoring_write_measuresEachStepOfTheLog() {
    try (TcpCluster cluster = TcpCluster.open(root, 3, RaftStoreMetricsTest::calm)) {
      Set<TimingListener.LogStep> atLeader = ConcurrentHashMap.newKeySet();
      Set<TimingListener.LogStep> atFollower = ConcurrentHashMap.newKeySet();
      ReplicatedStore leader = cluster.get(cluster.leader());
      leader.monitoring().addTimingListener(collector(atLeader));
      cluster.get(cluster.follower()).monitoring().addTimingListener(collector(atFollower));

      leader.kv().put("k", "v");

      await().until(() -> atLeader.equals(EnumSet.allOf(TimingListener.LogStep.class)));
      await()
          .until(() ->
              atFollower.containsAll(
                  Set.of(TimingListener.LogStep.SYNC, TimingListener.LogStep.APPLY)));
    }
  }

  @Test
  void monitoring_leader_reportsWhichMembersRespond() {
    try (TcpCluster cluster = TcpCluster.open(root, 3, RaftStoreMetricsTest::calm)) {
      Set<String> responded = ConcurrentHashMap.newKeySet();
      Set<String> silent = ConcurrentHashMap.newKeySet();
      String leader = cluster.leader();
      String follower = cluster.follower();
      cluster
          .get(leader)
          .monitoring()
          .addTimingListener(
              new TimingListener() {
                @Override
                public void onRoundTrip(MemberId other, boolean getsAResponse, long nanos) {
                  (getsAResponse ? responded : silent).add(other.name());
                }
              });
      await().until(() -> responded.size() == 2);
      assertThat(responded).contains(follower).doesNotContain(leader);

      cluster.stop(follower);

      await().until(() -> silent.contains(follower));
      silent.clear();
      await().until(() -> silent.contains(follower));
    }
  }

  private static TimingListener collector(Set<TimingListener.LogStep> steps) {
    return new TimingListener() {
      @Override
      public void onLogStep(LogStep step, long nanos) {
        if (nanos > 0) {
          steps.add(step);
        }
      }
    };
  }

  @Test
  void metrics_withoutQuorum_countPendingRequests() {
    TcpCluster cluster = new TcpCluster(root, 3, o -> o.requestTimeout(TIMEOUT));
    ReplicatedStore alone = cluster.start("a");
    var change = alone.async().kv().put("k", "v");
    var read = alone.async().kv().get("k");
    var later = alone.async().kv().get(KEY, o -> o.serializable().notOlderThan(Revision.of(9)));

    assertThat(alone.metrics().pendingChanges()).isEqualTo(1);
    assertThat(alone.metrics().waitingReads()).isEqualTo(2);
    assertThat(alone.metrics().leaderChanges()).isZero();

    cluster.close();
    assertThat(change).isCompletedExceptionally();
    assertThat(read).isCompletedExceptionally();
    assertThat(later).isCompletedExceptionally();
    assertThatThrownBy(alone::metrics).isInstanceOf(StoreClosedException.class);
  }
}
