package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Members that return without their data may bootstrap a second cluster, which never merges with
 * the first.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class TwoBootstrapsTest {
  private static final Duration SHORT = Duration.ofSeconds(1);

  private TestCluster cluster;
  private TestMember a;
  private TestMember b;
  private TestMember c;

  @BeforeEach
  void open() {
    cluster = TestCluster.open();
    a = cluster.member("a");
    b = cluster.member("b");
    c = cluster.member("c");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void put(TestMember member, String key) {
    await()
        .ignoreExceptions()
        .until(
            () -> member.store().kv().put(key, "1", o -> o.timeout(SHORT)).revision().value() > 0);
  }

  private void loseMajority() {
    put(a, "old");
    cluster.awaitConverged();
    List.of(a, b, c).forEach(TestMember::stop);
    List.of(a, b).forEach(TestMember::loseDisk);
    List.of(a, b).forEach(TestMember::restart);
    put(a, "new");
  }

  private static void awaitHealth(TestMember member, Predicate<ClusterHealth> expected) {
    await(member + " tells of another founding")
        .until(
            () -> member.store().cluster().health(),
            health ->
                !health.isHealthy()
                    && health.members().stream()
                        .map(MemberHealth::lastError)
                        .anyMatch(error -> error.orElse("").contains("cluster ID"))
                    && expected.test(health));
  }

  /**
   * Every request is rejected, but the reason is known only after recent contact with the peers.
   */
  private static void assertRejected(ThrowingCallable request) {
    await()
        .until(
            () -> catchThrowableOfType(NoLeaderException.class, request).getMessage(),
            reason -> reason.contains("cluster ID"));
  }

  private void assertApart() {
    LeaderAbsence others =
        new LeaderAbsence.NoQuorum(Set.of(MemberId.of("a"), MemberId.of("b")), 2);
    awaitHealth(c, health -> health.leaderAbsence().equals(Optional.of(others)));
    awaitHealth(a, health -> health.leader().isPresent());
    awaitHealth(b, health -> true);

    assertRejected(() -> c.store().kv().put("x", "1", o -> o.timeout(SHORT)));
    assertRejected(() -> c.store().kv().get("old", o -> o.timeout(SHORT)));
    assertThat(c.store().kv().get("old", r -> r.serializable()).exists()).isTrue();
    assertThat(c.store().kv().get("new", r -> r.serializable()).exists()).isFalse();
    for (TestMember member : List.of(a, b)) {
      assertThat(member.store().kv().get("new").exists()).isTrue();
      assertThat(member.store().kv().get("old").exists()).isFalse();
    }
  }

  @Test
  void majorityReturnsEmpty_oldMemberOpensLater_neverMixes_alsoAfterRestarts() {
    loseMajority();
    c.restart();
    assertApart();

    List.of(a, b, c).forEach(TestMember::stop);
    List.of(c, a, b).forEach(TestMember::restart);
    put(a, "more");
    assertApart();

    c.stop();
    c.loseDisk();
    c.restart();
    put(c, "even more");
    cluster.awaitConverged();
    assertThat(c.store().kv().get("new").exists()).isTrue();
    await().until(() -> c.store().cluster().health().isHealthy());
  }

  @Test
  void twoBootstrap_thirdIsLateAndEmpty_joinsThem() {
    List.of(a, b, c).forEach(TestMember::stop);
    List.of(a, b, c).forEach(TestMember::loseDisk);
    List.of(a, b).forEach(TestMember::restart);
    put(a, "new");

    c.restart();
    put(c, "more");
    assertThat(c.store().kv().get("new", o -> o.timeout(Duration.ofMinutes(1))).exists()).isTrue();
    await().until(() -> c.store().cluster().health().isHealthy());
  }
}
