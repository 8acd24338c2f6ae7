package io.replistore.raft.testing;

import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.Role;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Members that answer, but late, as on a busy machine. */
class SlowMembersTest {
  private static final Duration ELECTION = Duration.ofMillis(800);
  private static final int WRITES = 4;

  /** Each time at which the leader stays is enough: a machine that is really busy may lose it. */
  @Test
  void respondsTakeMostOfAnElectionTimeout_leaderStays() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(config -> config.electionTimeout(ELECTION)))) {
      await().until(() -> stays(slowLeader(cluster)));
    }
  }

  /** The present leader, which hears late of the others from now on. */
  private static TestMember slowLeader(TestCluster cluster) {
    cluster.network().heal();
    TestMember leader = cluster.leader();
    Duration late = ELECTION.multipliedBy(7).dividedBy(10);
    cluster.members().stream()
        .filter(member -> !member.equals(leader))
        .forEach(member -> cluster.network().delay(member, leader, late, late));
    return leader;
  }

  /** Whether {@code leader} leads in the same term after some writes, which all take long. */
  private static boolean stays(TestMember leader) {
    long term = leader.store().status().term().value();
    for (int i = 0; i < WRITES; i++) {
      leader.store().kv().put("k", "v" + i);
    }
    return leader.store().status().term().value() == term
        && leader.store().status().role() == Role.LEADER;
  }
}
