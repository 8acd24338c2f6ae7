package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A member with little data waits for no periodic round of an idle leader. */
@Simulated(seeds = 1)
@NeedsProcesses
class JoinTimeTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration ROUND = Duration.ofSeconds(1);

  private static TestCluster idleCluster(int size) throws InterruptedException {
    TestCluster cluster =
        TestCluster.open(
            o -> o.size(size).awaitTimeout(LONG).config(c -> c.voters(3).electionTimeout(ROUND)));
    cluster.leader().store().kv().put("k", "v");
    Thread.sleep(ROUND.multipliedBy(10));
    return cluster;
  }

  private static ReplicatedStore assertServesWithinARound(Supplier<ReplicatedStore> open) {
    long begin = System.nanoTime();
    ReplicatedStore store = open.get();
    store.cluster().awaitReady(LONG);
    assertThat(store.kv().get("k").utf8()).isEqualTo("v");
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(ROUND);
    return store;
  }

  private static List<Member> voters(ReplicatedStore store) {
    return store.cluster().members().stream().filter(Member::voter).toList();
  }

  @Test
  void thirdVoter() throws InterruptedException {
    try (TestCluster cluster = idleCluster(2)) {
      ReplicatedStore joined = assertServesWithinARound(() -> cluster.join("c").store());

      assertThat(voters(joined)).hasSize(3);
    }
  }

  @Test
  void learnerThatDiscoversOnlyAFollower() throws InterruptedException {
    try (TestCluster cluster = idleCluster(3)) {
      String follower = cluster.followers().getFirst().name();
      List<String> addresses =
          voters(cluster.leader().store()).stream()
              .filter(member -> member.id().name().equals(follower))
              .map(Member::address)
              .toList();

      assertServesWithinARound(
          () -> cluster.join("d", o -> o.join().discover(() -> addresses)).store());
    }
  }

  @Test
  void learnerThatWasAddedJustBeforeItsStart() throws InterruptedException {
    try (TestCluster cluster =
        TestCluster.open(o -> o.size(3).awaitTimeout(LONG).config(c -> c.electionTimeout(ROUND)))) {
      ReplicatedStore leader = cluster.leader().store();
      leader.kv().put("k", "v");
      String address = voters(leader).getFirst().address().replaceFirst("\\ba\\b", "d");
      Thread.sleep(ROUND.multipliedBy(10));
      leader.cluster().membership().addLearner(MemberId.of("d"), address);

      assertServesWithinARound(() -> cluster.join("d").store());
    }
  }

  @Test
  void voterThatHasLostItsDisk() throws InterruptedException {
    try (TestCluster cluster = idleCluster(3)) {
      TestMember lost = cluster.followers().getFirst();
      lost.stop();
      lost.loseDisk();
      Thread.sleep(ROUND.multipliedBy(10));

      assertThat(voters(assertServesWithinARound(lost::restart))).hasSize(3);
    }
  }

  @Test
  void secondAndThirdMember_voteOnlyAfterTheStabilizationTime() throws InterruptedException {
    try (TestCluster cluster = idleCluster(1)) {
      assertServesWithinARound(() -> cluster.join("b").store());
      assertServesWithinARound(() -> cluster.join("c").store());
      ReplicatedStore leader = cluster.leader().store();

      Thread.sleep(Duration.ofSeconds(55));
      assertThat(voters(leader)).hasSize(1);
      await().atMost(LONG).until(() -> voters(leader).size() == 3);
    }
  }
}
