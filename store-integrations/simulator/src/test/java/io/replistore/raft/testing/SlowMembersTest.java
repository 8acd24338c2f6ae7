package io.replistore.raft.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Role;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Members that respond late, as on a busy machine. */
@Simulated(seeds = 1)
class SlowMembersTest {
  private static final Duration ELECTION = Duration.ofMillis(800);
  private static final int WRITES = 4;

  @Test
  void responsesTakeMostOfAnElectionTimeout_leaderStays() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(config -> config.electionTimeout(ELECTION)))) {
      TestMember leader = cluster.leader();
      long term = leader.store().status().term().value();
      Duration late = ELECTION.multipliedBy(7).dividedBy(10);
      cluster.followers().forEach(member -> cluster.network().delay(member, leader, late, late));

      for (int i = 0; i < WRITES; i++) {
        leader.store().kv().put("k", "v" + i);
      }

      assertThat(leader.store().status().term().value()).isEqualTo(term);
      assertThat(leader.store().status().role()).isEqualTo(Role.LEADER);
    }
  }
}
