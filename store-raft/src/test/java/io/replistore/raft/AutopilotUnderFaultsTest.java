package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsManySeeds;
import io.replistore.raft.testing.MemberStateException;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A deployment grows from one instance to many and shrinks to three, while instances restart or are
 * partitioned and the leader is closed mid-change. {@code -Dreplistore.full=true} uses 30 instances
 * instead of 7; {@code -Dreplistore.seed=42} repeats a run.
 */
@NeedsManySeeds
class AutopilotUnderFaultsTest {
  private static final int SIZE = Boolean.getBoolean("replistore.full") ? 30 : 7;
  private static final Duration LONG = Duration.ofMinutes(3);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final List<String> acknowledged = new ArrayList<>();
  private volatile boolean isCalm;

  static List<Long> seeds() {
    return List.of(Long.getLong("replistore.seed", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void voters_scaleUpAndDown_areThreeAfterEachFault(long seed) {
    try (TestCluster cluster = open(seed)) {
      Random random = new Random(seed);
      CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> write(cluster));
      for (int i = 1; i < SIZE; i++) {
        TestMember _ = cluster.join("n-" + i);
        disturb(cluster, random);
      }
      calm(cluster);

      await().atMost(LONG).untilAsserted(() -> assertMembers(cluster, SIZE));
      await().atMost(LONG).untilAsserted(() -> assertVoters(cluster, Set.of("a", "n-1", "n-2")));
      for (int i = SIZE - 1; i > 2; i--) {
        cluster.member("n-" + i).stop();
      }
      await().atMost(LONG).untilAsserted(() -> assertMembers(cluster, 3));
      isCalm = true;
      writing.join();
      assertNothingIsLost(cluster);
    }
  }

  private static TestCluster open(long seed) {
    return TestCluster.open(o ->
        o.size(1)
            .seed(seed)
            .awaitTimeout(LONG)
            .config(c ->
                c.voters(3)
                    .autopilotGracePeriod(TIMEOUT)
                    .requestTimeout(Duration.ofSeconds(5))
                    .electionTimeout(Duration.ofMillis(300))));
  }

  /** Injects one fault, which lasts until the next. */
  private static void disturb(TestCluster cluster, Random random) {
    calm(cluster);
    List<TestMember> all = cluster.members();
    TestMember one = all.get(random.nextInt(all.size()));
    switch (random.nextInt(4)) {
      case 0 -> cluster.network().isolate(one);
      case 1 -> one.kill();
      case 2 -> cluster.network().partition(all.subList(0, all.size() / 2));
      default -> cluster.leader().stop();
    }
    pause(random.nextInt(2_000));
  }

  private static void calm(TestCluster cluster) {
    cluster.network().heal();
    for (TestMember member : cluster.members()) {
      if (!member.isUp()) {
        ReplicatedStore _ = member.restart();
      }
    }
  }

  /** The duration of a fault; no assertion depends on it. */
  private static void pause(int millis) {
    await().pollDelay(Duration.ofMillis(millis)).until(() -> true);
  }

  private void write(TestCluster cluster) {
    for (int i = 0; !isCalm; i++) {
      String key = "/written/" + i;
      List<TestMember> all = cluster.members();
      try {
        all.get(i % all.size()).store().kv().put(key, "v", o -> o.timeout(Duration.ofSeconds(1)));
        acknowledged.add(key);
      } catch (StoreException | MemberStateException e) {
        // The instance was never announced.
      }
    }
  }

  private void assertNothingIsLost(TestCluster cluster) {
    ReplicatedStore store = cluster.leader().store();
    assertThat(acknowledged).isNotEmpty().allMatch(key -> store.kv().get(key).exists());
    cluster.awaitConverged();
  }

  private static AutopilotStatus autopilotStatus(TestCluster cluster) {
    return cluster.leader().store().cluster().membership().autopilotStatus();
  }

  private static void assertMembers(TestCluster cluster, int number) {
    assertThat(autopilotStatus(cluster).members()).hasSize(number);
  }

  private static void assertVoters(TestCluster cluster, Set<String> names) {
    assertThat(autopilotStatus(cluster).members())
        .filteredOn(Member::voter)
        .extracting(member -> member.id().name())
        .containsExactlyInAnyOrderElementsOf(names);
  }
}
