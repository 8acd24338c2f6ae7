package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * State-dependent limits: all members reach the same result, whichever one receives the request.
 */
class RaftStoreLimitsTest {
  private static final long QUOTA = 20_000;
  private static final int RESPONSE = 8_000;

  private static TestCluster open(int size) {
    StoreLimits limits = StoreLimits.builder().quotaBytes(QUOTA).responseBytesMax(RESPONSE).build();
    return TestCluster.open(o -> o.size(size).config(c -> c.limits(limits)));
  }

  private static List<ReplicatedStore> stores(TestCluster cluster) {
    return cluster.members().stream().filter(TestMember::isUp).map(TestMember::store).toList();
  }

  private static void fill(ReplicatedStore store) {
    for (int i = 0; i < 20; i++) {
      // 1000 bytes each: 256 of overhead, 3 of key, and the value.
      store.kv().put(Bytes.utf8("k" + (10 + i)), Bytes.of(new byte[741]));
    }
    assertThatThrownBy(() -> store.kv().put("x", ""))
        .isInstanceOfSatisfying(
            NoSpaceException.class,
            e -> {
              assertThat(e.usedBytes()).isEqualTo(QUOTA);
              assertThat(e.quotaBytes()).isEqualTo(QUOTA);
            });
  }

  private static void awaitSame(TestCluster cluster, Alarm... alarms) {
    await()
        .untilAsserted(() -> {
          ReplicatedStore any = stores(cluster).get(0);
          for (ReplicatedStore store : stores(cluster)) {
            assertThat(store.status().alarms()).containsExactly(alarms);
            assertThat(store.status().liveBytes()).isEqualTo(any.status().liveBytes());
            assertThat(store.status().revision()).isEqualTo(any.status().revision());
          }
        });
  }

  @Test
  void alarm_onOneMember_survivesARestart() {
    try (TestCluster cluster = open(1)) {
      fill(cluster.leader().store());
      cluster.member("a").stop();
      ReplicatedStore store = cluster.member("a").restart();

      store.kv().get("k10");
      awaitSame(cluster, Alarm.NO_SPACE);
      assertThatThrownBy(() -> store.kv().put("x", "")).isInstanceOf(NoSpaceException.class);
      store.kv().compact(store.kv().delete(KeyRange.closedOpen("k10", "k12")).revision());
      store.kv().put("x", "");
      awaitSame(cluster);
    }
  }

  @Test
  void alarm_onThreeMembers_isTheSameOnAll() {
    try (TestCluster cluster = open(3)) {
      fill(cluster.followers().get(0).store());
      awaitSame(cluster, Alarm.NO_SPACE);
      TestMember leader = cluster.leader();
      leader.stop();
      ReplicatedStore other = cluster.leader().store();
      assertThatThrownBy(() -> other.kv().put("x", "")).isInstanceOf(NoSpaceException.class);
      leader.restart();
      awaitSame(cluster, Alarm.NO_SPACE);

      other.kv().compact(other.kv().delete(KeyRange.closedOpen("k10", "k12")).revision());
      awaitSame(cluster);
      other.kv().put("x", "");
      awaitSame(cluster);
      cluster.awaitConverged();
    }
  }

  @Test
  void response_tooLarge_isRejectedOnEachMemberAndChangesNothing() {
    try (TestCluster cluster = open(3)) {
      ReplicatedStore leader = cluster.leader().store();
      for (int i = 0; i < 10; i++) {
        leader.kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[1000]));
      }
      Revision before = leader.kv().get("k0").revision();
      for (ReplicatedStore store : stores(cluster)) {
        assertThatThrownBy(
                () -> store.txn().then(Op.put("x", "y"), Op.range(KeyRange.all())).commit())
            .isInstanceOfSatisfying(
                ResponseTooLargeException.class,
                e -> {
                  assertThat(e.maximumBytes()).isEqualTo(RESPONSE);
                  assertThat(e.atLeastBytes()).isBetween((long) RESPONSE, RESPONSE + 2_000L);
                });
        assertThatThrownBy(() -> store.kv().delete(KeyRange.all(), DeleteOptions::withPrevious))
            .isInstanceOf(ResponseTooLargeException.class);
        assertThatThrownBy(() -> store.kv().range(KeyRange.all()))
            .isInstanceOf(ResponseTooLargeException.class);
        assertThat(store.kv().stream(KeyRange.all())).hasSize(10);
        assertThat(store.kv().get("k0").revision()).isEqualTo(before);
      }
    }
  }
}
