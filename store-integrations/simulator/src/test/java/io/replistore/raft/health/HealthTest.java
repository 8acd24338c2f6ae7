package io.replistore.raft.health;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.ChangingCluster;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Simulated(seeds = 1)
@NeedsProcesses
class HealthTest {
  @TempDir Path root;

  private static MemberHealth of(ClusterHealth health, String member) {
    return health.members().stream()
        .filter(m -> m.member().id().equals(id(member)))
        .findFirst()
        .orElseThrow();
  }

  private static ClusterHealth awaitHealth(
      ReplicatedStore store, Predicate<ClusterHealth> expected) {
    return await().until(() -> store.cluster().health(), expected);
  }

  @Test
  void health_requestedOnAFollower_isTheLeadersViewOfAll() {
    try (ChangingCluster cluster = ChangingCluster.calm(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String follower = cluster.others(leader).get(0);
      cluster.get(leader).kv().put("k", "v");
      ClusterHealth health =
          awaitHealth(
              cluster.get(follower),
              // A new member follows only after it has probed its peers for an existing cluster.
              h ->
                  h.isHealthy()
                      && h.reportedBy().equals(id(leader))
                      && of(h, follower).report().orElseThrow().role() == Role.FOLLOWER);

      assertThat(health.leader()).contains(id(leader));
      assertThat(health.leaderAbsence()).isEmpty();
      assertThat(health.members())
          .extracting(m -> m.member().id().name())
          .containsExactly("a", "b", "c");
      MemberHealth other = of(health, follower);
      assertThat(other.lastContact()).isPresent();
      assertThat(other.lastError()).isEmpty();
      assertThat(of(health, leader).report().orElseThrow().role()).isEqualTo(Role.LEADER);
      assertThat(of(health, leader).report().orElseThrow().committedIndex()).isPositive();
      assertThat(other.report().orElseThrow().failure()).isEmpty();
    }
  }

  @Test
  void health_memberIsDown_isUnreachableAndListenersAreNotified() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String gone = cluster.others(leader).get(0);
      ReplicatedStore store = cluster.get(leader);
      awaitHealth(store, ClusterHealth::isHealthy);
      List<Condition> received = new CopyOnWriteArrayList<>();
      // Listens on both other members, because only the leader notices it.
      cluster.all().stream()
          .filter(one -> !one.cluster().self().equals(id(gone)))
          .forEach(one ->
              one.cluster()
                  .addHealthListener(h ->
                      h.members().stream()
                          .filter(m -> m.member().id().equals(id(gone)))
                          .forEach(m -> received.add(m.condition()))));
      cluster.stop(gone);

      ClusterHealth health =
          awaitHealth(store, h -> of(h, gone).condition() == Condition.UNREACHABLE);
      assertThat(of(health, gone).lastError())
          .hasValueSatisfying(error -> assertThat(error).doesNotContain("io.replistore"));
      assertThat(of(health, gone).report()).as("its last report").isPresent();
      await().until(() -> received.contains(Condition.UNREACHABLE));
      cluster.start(gone);
      awaitHealth(store, ClusterHealth::isHealthy);
      await().until(() -> received.get(received.size() - 1) == Condition.HEALTHY);
    }
  }

  @Test
  void health_quorumIsLost_namesTheMissingMembers() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String first = cluster.others(leader).get(0);
      String last = cluster.others(leader).get(1);
      cluster.stop(leader);
      cluster.stop(first);

      ClusterHealth health =
          awaitHealth(
              cluster.get(last),
              h -> h.leaderAbsence().filter(LeaderAbsence.NoQuorum.class::isInstance).isPresent());
      assertThat(health.leaderAbsence())
          .contains(new LeaderAbsence.NoQuorum(Set.of(id(leader), id(first)), 2));
      assertThat(health.leader()).isEmpty();
      assertThat(health.reportedBy()).isEqualTo(id(last));
    }
  }

  @Test
  void health_notAddedThenRemoved_reportsIt() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      cluster.leader();
      ReplicatedStore b = cluster.start("b");
      assertThat(b.cluster().health().leaderAbsence()).contains(new LeaderAbsence.NotAdded());

      cluster.membership("a").add(id("b"), cluster.address("b"), ChangingCluster.LONG);
      awaitHealth(b, h -> h.isHealthy() && h.members().size() == 2);
      cluster.membership("a").remove(id("b"));
      awaitHealth(b, h -> h.leaderAbsence().equals(Optional.of(new LeaderAbsence.Removed())));
      awaitHealth(cluster.get("a"), h -> h.isHealthy() && h.members().size() == 1);
    }
  }

  @Test
  void health_fullStore_isReadyButNotHealthy() {
    StoreLimits limits = StoreLimits.builder().quotaBytes(100).build();
    try (TestCluster cluster = TestCluster.open(o -> o.config(c -> c.limits(limits)))) {
      ReplicatedStore store = cluster.followers().get(0).store();
      awaitHealth(store, ClusterHealth::isHealthy);
      assertThatThrownBy(() -> store.kv().put("k", "v".repeat(100)))
          .isInstanceOf(NoSpaceException.class);

      LocalHealth full = new LocalHealth("SERVING", true, false, "alarms [NO_SPACE]");
      await().until(store.cluster()::localHealth, full::equals);
      assertThat(store.cluster().health().isHealthy()).isFalse();
    }
  }

  @Test
  void isReady_partitionedMember_isFalseUntilThePartitionHeals() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofMillis(300))))) {
      TestMember member = cluster.followers().get(0);
      member.store().cluster().awaitReady(ChangingCluster.LONG);

      cluster.network().isolate(member);
      await().until(() -> !member.store().cluster().isReady());

      cluster.network().heal();
      member.store().cluster().awaitReady(ChangingCluster.LONG);
    }
  }

  @Test
  void isReady_applyThreadHangs_isFalseAndTheLeaderReportsAStall() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofMillis(300))))) {
      TestMember member = cluster.followers().get(0);
      ReplicatedStore other = cluster.followers().get(1).store();
      member.store().cluster().awaitReady(ChangingCluster.LONG);
      CompletableFuture<Void> hanging = new CompletableFuture<>();
      CompletableFuture<Void> released = new CompletableFuture<>();
      member.store().monitoring().addTimingListener(hangInApply(hanging, released));
      try {
        other.kv().put("k", "1");
        await().until(hanging::isDone);
        other.kv().put("k", "2");

        await().until(() -> !member.store().cluster().isReady());
        awaitHealth(other, h -> of(h, member.name()).condition() == Condition.STALLED);
      } finally {
        released.complete(null);
      }
      member.store().cluster().awaitReady(ChangingCluster.LONG);
    }
  }

  private static TimingListener hangInApply(
      CompletableFuture<Void> hanging, CompletableFuture<Void> released) {
    return new TimingListener() {
      @Override
      public void onLogStep(LogStep step, long nanos) {
        if (step == LogStep.APPLY) {
          hanging.complete(null);
          released.join();
        }
      }
    };
  }
}
