package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A majority of the voters elects a leader, even if its members know different memberships. */
@Simulated(seeds = 1)
@NeedsProcesses
class ElectionAfterMemberChangeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final MemberId D = MemberId.of("d");

  /** Longer than the delay after which a changed member table is flushed. */
  private static final Duration UNTIL_FLUSHED = Duration.ofSeconds(3);

  @Test
  void crash_bestCandidateLosesTheNewVoterFromItsTable_isElected(Simulation simulation) {
    simulation.checkInvariants();
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember c = cluster.member("c");
    SimulatedMember d = cluster.join("d", config -> config);
    c.store().cluster().transferLeadership(MemberId.of("c"));
    simulation.sleep(UNTIL_FLUSHED);
    Membership membership = c.store().cluster().membership();
    membership.add(D, d.address(), TIMEOUT);
    forget(cluster, membership, "a");
    forget(cluster, membership, "b");
    c.store().kv().put("k", "acknowledged");
    simulation.network().isolate(c);
    var _ = c.store().async().kv().put("other", "only in the log of c");
    simulation.sleep(Duration.ofMillis(50));

    c.kill();
    d.kill();
    cluster.heal();

    cluster.awaitHealthy();
    assertThat(d.store().kv().get("k").utf8()).isEqualTo("acknowledged");
  }

  @Test
  void election_voterWasDownWhileTheCandidateWasAdded_votesForIt(Simulation simulation) {
    simulation.checkInvariants();
    SimulatedCluster cluster = simulation.cluster();
    cluster.member("c").stop();
    ReplicatedStore b = cluster.member("b").store();
    SimulatedMember d = cluster.join("d", config -> config);
    b.cluster().membership().add(D, d.address(), TIMEOUT);
    forget(cluster, b.cluster().membership(), "a");
    b.cluster().transferLeadership(MemberId.of("b"));
    b.kv().put("k", "acknowledged");

    cluster.retire(cluster.member("b"));
    cluster.heal();

    assertThat(cluster.leader()).isSameAs(d);
    assertThat(cluster.member("c").store().kv().get("k").utf8()).isEqualTo("acknowledged");
  }

  @Test
  void promote_leaderFailsAndTheRestartedLearnerHasTheLongestLog_isElected(Simulation simulation) {
    simulation.checkInvariants();
    SimulatedCluster cluster = simulation.cluster(o -> o.size(1));
    SimulatedMember a = cluster.member("a");
    SimulatedMember d = cluster.join("d", config -> config);
    ReplicatedStore store = a.store();
    store.cluster().membership().addLearner(D, d.address());
    cluster.awaitHealthy();
    d.stop();
    cluster.heal();
    cluster.awaitHealthy();
    Duration delay = Duration.ofMillis(100);
    simulation.network().delay(d, a, delay, delay);
    var _ = simulation.process("operator", p -> store.cluster().membership().promote(D));
    // Writes wait for d as soon as the Raft configuration has it as a voter.
    CompletableFuture<?> write;
    do {
      write = store.async().kv().put("k", "v").toCompletableFuture();
      simulation.sleep(Duration.ofMillis(30));
    } while (write.isDone());

    a.disk().fill();
    var _ = store.async().kv().put("k", "only in the log of d");
    simulation.sleep(Duration.ofMillis(30));
    a.kill();
    cluster.heal();

    cluster.awaitHealthy();
    await().until(() -> d.store().cluster().members().stream().allMatch(Member::voter));
  }

  @Test
  void crash_longAfterAChange_keepsTheMemberTableWithoutALeader(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember c = cluster.member("c");
    forget(cluster, c.store().cluster().membership(), "a");
    simulation.sleep(UNTIL_FLUSHED);

    cluster.members().forEach(SimulatedMember::kill);
    c.restart();

    assertThat(c.store().cluster().members())
        .extracting(member -> member.id().name())
        .containsExactly("b", "c");
  }

  private static void forget(SimulatedCluster cluster, Membership membership, String name) {
    membership.forget(MemberId.of(name));
    cluster.retire(cluster.member(name));
  }
}
