package io.replistore.raft.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Network faults between members, and how they are healed. */
class TestNetworkTest {
  private static final Duration SHORT = Duration.ofMillis(100);

  private TestCluster cluster;
  private TestMember leader;
  private List<TestMember> followers;

  @BeforeEach
  void open() {
    open(o -> o);
  }

  private void open(UnaryOperator<TestClusterOptions> options) {
    cluster = TestCluster.open(options);
    leader = cluster.leader();
    followers = cluster.followers();
  }

  /** Reopens the cluster with a leader that is stable, however busy the machine is. */
  private void openStable() {
    cluster.close();
    open(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(5))));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static String local(TestMember member, String key) {
    return member.store().kv().get(key, o -> o.serializable()).exists() ? "there" : "missing";
  }

  @Test
  void isolate_leader_othersElectAndItFollowsAfterHeal() {
    cluster.network().isolate(leader);
    TestMember next = cluster.leaderOtherThan(leader);
    next.store().kv().put("k", "v");

    assertThat(local(leader, "k")).isEqualTo("missing");
    assertThatThrownBy(() -> leader.store().kv().get("k", o -> o.timeout(SHORT)))
        .isInstanceOf(UnavailableException.class);
    cluster.network().heal();
    cluster.awaitConverged();
    assertThat(leader.store().kv().get("k").utf8()).isEqualTo("v");
  }

  @Test
  void partition_withoutTheOthers_keepsAMajorityTogether() {
    openStable();
    cluster.network().partition(Set.of(leader, followers.get(0)), Set.of(followers.get(1)));
    leader.store().kv().put("k", "v");

    assertThat(local(followers.get(1), "k")).isEqualTo("missing");
    assertThat(cluster.leader()).isEqualTo(leader);
    cluster.network().heal();
    cluster.awaitConverged();
  }

  @Test
  void partition_everyMemberIsolated_hasNoLeader() {
    cluster.network().partition(Set.of(leader), Set.of(followers.get(0)), Set.of(followers.get(1)));

    await().until(() -> leader.store().cluster().leader().isEmpty());
    cluster.network().heal();
    cluster.awaitConverged();
  }

  @Test
  void isolate_memberRestarts_staysPartitionedUntilHeal() {
    TestMember away = followers.get(0);
    cluster.network().isolate(away);
    away.kill();
    away.restart();
    leader.store().kv().put("k", "v");

    assertThatThrownBy(() -> away.store().kv().get("k", o -> o.timeout(SHORT)))
        .isInstanceOf(UnavailableException.class);
    cluster.network().heal();
    assertThat(away.store().kv().get("k").utf8()).isEqualTo("v");
  }

  @Test
  void cut_oneDirection_theOtherStillDelivers() {
    openStable();
    TestMember deaf = followers.get(0);
    cluster.network().cut(leader, deaf);
    leader.store().kv().put("k", "v");

    assertThat(local(deaf, "k")).isEqualTo("missing");
    cluster.network().heal();
    cluster.awaitConverged();
    assertThat(local(deaf, "k")).isEqualTo("there");
  }

  @Test
  void drop_someMessagesOnEveryLink_writesStillSucceed() {
    for (TestMember from : cluster.members()) {
      for (TestMember to : cluster.members()) {
        if (!from.equals(to)) {
          cluster.network().drop(from, to, 0.05);
        }
      }
    }
    for (int i = 0; i < 20; i++) {
      String key = "k" + i;
      cluster.leader().store().kv().put(key, "v", o -> o.timeout(Duration.ofSeconds(20)));
    }
    cluster.network().heal();
    cluster.awaitConverged();
    assertThat(local(followers.get(1), "k19")).isEqualTo("there");
  }

  @Test
  void delay_toBothFollowers_delaysWrites() {
    Duration delay = Duration.ofMillis(40);
    followers.forEach(f -> cluster.network().delay(leader, f, delay, delay.multipliedBy(2)));
    long begin = System.nanoTime();
    leader.store().kv().put("k", "v");

    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(delay);
    cluster.network().heal();
  }

  @Test
  void heal_memberIsPaused_itStaysPaused() {
    followers.get(0).pause();
    cluster.network().heal();
    leader.store().kv().put("k", "v");
    cluster.awaitConverged();
    assertThat(followers.get(0).isPaused()).isTrue();

    followers.get(0).resume();
    cluster.awaitConverged();
    assertThat(local(followers.get(0), "k")).isEqualTo("there");
  }

  @Test
  void misuse_isRejected() {
    TestNetwork network = cluster.network();
    TestMember other = followers.get(0);
    try (TestCluster foreign = TestCluster.open(o -> o.size(1))) {
      assertRejected(() -> network.isolate(foreign.member("a")));
      assertRejected(() -> network.cut(leader, foreign.member("a")));
    }
    assertRejected(() -> network.cut(leader, leader));
    assertRejected(() -> network.partition(Set.of(leader), Set.of(leader, other)));
    assertRejected(() -> network.drop(leader, other, -0.1));
    assertRejected(() -> network.drop(leader, other, Double.NaN));
    assertRejected(() -> network.delay(leader, other, SHORT, Duration.ZERO));
    assertRejected(() -> network.delay(leader, other, SHORT.negated(), SHORT));
    assertRejected(() -> cluster.member("d"));
    assertRejected(() -> TestClusterOptions.DEFAULT.size(0));
    assertRejected(() -> TestClusterOptions.DEFAULT.size(TestClusterOptions.SIZE_MAX + 1));
    assertRejected(() -> TestClusterOptions.DEFAULT.awaitTimeout(Duration.ZERO));
  }

  private static void assertRejected(org.assertj.core.api.ThrowableAssert.ThrowingCallable misuse) {
    assertThatThrownBy(misuse).isInstanceOf(InvalidArgumentException.class);
  }
}
