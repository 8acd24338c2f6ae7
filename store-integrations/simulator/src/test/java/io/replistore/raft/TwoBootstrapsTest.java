package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Initial members bootstrap a second cluster only if all of them return without their data, and it
 * never merges with the first.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class TwoBootstrapsTest {
  private static final Duration SHORT = Duration.ofSeconds(1);

  @TempDir Path root;
  private TestCluster cluster;
  private TestMember a;
  private TestMember b;
  private TestMember c;

  @BeforeEach
  void open() {
    cluster = TestCluster.open(o -> o.directory(root));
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

  private void stopAndLoseMajority() {
    put(a, "old");
    cluster.awaitConverged();
    List.of(a, b, c).forEach(TestMember::stop);
    List.of(a, b).forEach(TestMember::loseDisk);
  }

  /** The volume of c is not mounted during the second bootstrap. */
  private void bootstrapAgainAndReturnOldVolume() throws IOException {
    stopAndLoseMajority();
    Path volume = Files.move(root.resolve("c"), root.resolve("volume"));
    List.of(a, b, c).forEach(TestMember::restart);
    put(a, "new");
    cluster.awaitConverged();
    c.stop();
    c.loseDisk();
    Files.move(volume, root.resolve("c"));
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
  void allReturnEmpty_oldVolumeReturnsLater_neverMixes_alsoAfterRestarts() throws IOException {
    bootstrapAgainAndReturnOldVolume();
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
  void majorityReturnsEmpty_whileTheThirdIsDown_waitsForItsData() {
    stopAndLoseMajority();
    List.of(a, b).forEach(TestMember::restart);

    assertThatThrownBy(() -> a.store().kv().get("old", o -> o.timeout(Duration.ofMinutes(1))))
        .isInstanceOf(NoLeaderException.class)
        .hasMessageContaining("waiting for [c]");

    c.restart();
    await().until(() -> c.store().cluster().localHealth().reason().contains("forceNewCluster=c:"));
  }
}
