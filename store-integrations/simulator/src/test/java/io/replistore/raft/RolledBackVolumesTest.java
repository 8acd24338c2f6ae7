package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.view.LiveView;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.internal.io.disk.ClosedDirectory;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A majority is rolled back to disk snapshots and repeats its term; one other member is not. */
@Simulated(seeds = 1)
@NeedsProcesses
class RolledBackVolumesTest {
  @TempDir Path root;

  private final List<Integer> ports = TcpCluster.freePorts(2);

  private RaftStoreConfig.Builder config(String name, int port) {
    return RaftStoreConfig.builder()
        .clusterName("rolled-back")
        .requestTimeout(Duration.ofMinutes(1))
        .self(name, address(port))
        .dataDirectory(root.resolve(name));
  }

  private String address(int port) {
    return "127.0.0.1:" + ports.get(port);
  }

  private ReplicatedStore voter() {
    return RaftStore.open(config("voter", 0).build());
  }

  private RaftStoreConfig learner() {
    return learner(false);
  }

  private RaftStoreConfig learner(boolean repairs) {
    return config("learner", 1).join("voter=" + address(0)).selfRepair(repairs).build();
  }

  private static void write(ReplicatedStore store, String value, int times) {
    for (int i = 0; i < times; i++) {
      store.kv().put("price", value);
    }
  }

  private void rollBackTheVoter() throws IOException {
    try (ReplicatedStore learner = RaftStore.open(learner())) {
      try (ReplicatedStore voter = voter()) {
        write(voter, "old", 1);
        voter.cluster().membership().addLearner(MemberId.of("learner"), address(1));
      }
      TestFiles.copyAll(root.resolve("voter"), root.resolve("snapshot"));
      try (ReplicatedStore voter = voter()) {
        write(voter, "lost", 10);
        await().until(() -> learner.status().revision().equals(voter.status().revision()));
      }
    }
    TestFiles.deleteAll(root.resolve("voter"));
    TestFiles.copyAll(root.resolve("snapshot"), root.resolve("voter"));
  }

  @Test
  void learnerWithNewerData_repairsItselfAndKeepsTheOldFiles() throws IOException {
    rollBackTheVoter();

    try (ReplicatedStore voter = voter();
        ReplicatedStore learner = RaftStore.open(learner(true))) {
      await().until(() -> learner.monitoring().repairs() == 1);

      assertThat(learner.kv().get("price").utf8()).isEqualTo("old");
      LiveView view = learner.watch().view(KeyRange.single("next"));
      voter.kv().put("next", "1");
      await().ignoreExceptions().until(() -> view.get("next").isPresent());
    }
    assertThat(
            RaftRecovery.summarize(root.resolve("learner/kept/1-revision-12")).revision().value())
        .isGreaterThan(10);
  }

  @Test
  void learnerWithNewerData_reportsHigherIndex_voterKeepsItsSessions() throws IOException {
    rollBackTheVoter();
    Duration ttl = Duration.ofSeconds(6);

    try (ReplicatedStore voter = RaftStore.open(config("voter", 0).sessionTtl(ttl).build());
        Session session = voter.coordination().openSession();
        ReplicatedStore learner = RaftStore.open(learner())) {
      await().until(() -> learner.status().failure().isPresent());
      Simulation.current().sleep(ttl.multipliedBy(3));

      assertThat(session.isAlive()).isTrue();
    }
  }

  /** The follower was ahead of its leader once before, which must not explain a shorter log. */
  @Test
  void followerWithAnEarlyCommit_noticesTheShorterLogWithoutARequest() {
    Simulation simulation = Simulation.current();
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.selfRepair(false)));
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> followers =
        cluster.members().stream().filter(member -> member != leader).toList();
    SimulatedMember survivor = followers.getFirst();
    List<SimulatedMember> majority = List.of(leader, followers.getLast());
    simulation.network().isolate(survivor);
    majority.forEach(Internals::killProcess);
    majority.forEach(member -> member.disk().takeSnapshot());
    Term term = restart(majority);
    simulation.network().heal();
    cluster.awaitHealthy();
    simulation.sleep(Duration.ofSeconds(2)); // Heartbeats negotiate the promises.
    write(survivor.store(), "lost", 10);

    simulation.network().isolate(survivor);
    do {
      majority.forEach(Internals::killProcess);
      majority.forEach(member -> member.disk().rollBack());
    } while (!restart(majority).equals(term));
    Internals.onDamaged(survivor);
    ReplicatedStore store = survivor.store();
    simulation.network().heal();

    await().until(() -> store.status().failure().isPresent());
    assertThat(store.status().failure().orElseThrow()).hasMessageContaining("history differs");
  }

  private static Term restart(List<SimulatedMember> majority) {
    majority.forEach(SimulatedMember::restart);
    return await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> majority.getFirst().store().kv().get("price").header().term(), _ -> true);
  }

  /** Without new writes the voter's log is only shorter; with them it is longer, and different. */
  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void learnerWithNewerData_selfRepairIsOff_stopsAndStaysStopped(int newWrites) throws IOException {
    rollBackTheVoter();

    try (ReplicatedStore voter = voter()) {
      write(voter, "new", newWrites);
      assertThatThrownBy(
              () -> {
                try (ReplicatedStore learner = RaftStore.open(learner())) {
                  await().until(() -> learner.status().failure().isPresent());
                  assertThat(learner.kv().get("price").utf8()).isNotEqualTo("lost");
                }
              })
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining("history differs");
    }

    assertThatThrownBy(() -> RaftStore.open(learner()))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContainingAll("history differs", "DIVERGED");
    try (ClosedDirectory closed = ClosedDirectory.lock(root.resolve("learner"))) {
      closed.copyTo(root.resolve("for-recovery"));
    }
    assertThat(root.resolve("for-recovery/meta/DIVERGED")).doesNotExist();
  }
}
