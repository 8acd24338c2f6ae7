package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.fault.DataFiles;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Scripted forms of the failures that the campaigns have found. */
@Simulated(seeds = 1)
@NeedsProcesses
class OperationsRegressionTest {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void snapshot_leaderWasAddedWhileTheFollowerWasDown_catchesUp(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.size(4).config(c -> c.snapshotEntries(10)));
    cluster.member("d").stop();
    ReplicatedStore store = cluster.leader().store();
    SimulatedMember added = cluster.join("e", config -> config);
    store.cluster().membership().add(MemberId.of("e"), added.address(), TIMEOUT);
    store.cluster().transferLeadership(MemberId.of("e"));
    for (int i = 0; i < 50; i++) {
      store.kv().put("k", "" + i);
      simulation.sleep(Duration.ofMillis(50));
    }

    cluster.awaitHealthy();

    assertThat(cluster.leader()).isSameAs(added);
    assertThat(cluster.member("d").store().kv().get("k").utf8()).isEqualTo("49");
  }

  @Test
  void take_rightAfterARelease_getsTheReleasedItem(Simulation simulation) {
    SharedQueue queue = simulation.cluster().leader().store().coordination().queue("q");
    queue.add("first");
    queue.add("second");

    try (QueueConsumer consumer = queue.consumer()) {
      for (int i = 0; i < 30; i++) {
        try (var claim = consumer.take(TIMEOUT).orElseThrow()) {
          assertThat(claim.utf8()).isEqualTo("first");
        }
      }
    }
  }

  @Test
  void scheduledBackups_fromTheFirstMoment_allHaveTheClusterId(Simulation simulation) {
    BackupFolder folder =
        new BackupFolder(simulation.process("backups", process -> {}).disk().directory());
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.application(store -> {
              var _ =
                  store.maintenance().scheduleBackups(folder, s -> s.every(Duration.ofMillis(20)));
              store.kv().put("k", "v");
            }));
    simulation.sleep(Duration.ofMillis(500));

    String name = cluster.leader().store().cluster().name();
    assertThat(new BackupArchive(folder, name).clusters()).hasSize(1);
  }

  @Test
  void add_thirdVoterReplacesAForgottenPeer_endsTheAlarm(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember b = cluster.member("b");
    b.store().cluster().membership().forget(MemberId.of("a"));
    cluster.retire(cluster.member("a"));
    assertThat(b.store().cluster().membership().list()).hasSize(2);
    b.stop();
    cluster.awaitHealthy();
    assertThat(b.store().status().alarms()).containsExactly(Alarm.PEERS_MISSING);
    SimulatedMember d = cluster.join("d", config -> config);

    b.store().cluster().membership().add(MemberId.of("d"), d.address(), TIMEOUT);

    simulation.sleep(Duration.ofSeconds(1));
    assertThat(b.store().status().alarms()).isEmpty();
  }

  @Test
  void leader_readsFromItsDiskAreSlow_handsOver(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.config(c -> c.cacheBytes(0)));
    SimulatedMember slow = cluster.leader();
    SimulatedMember other =
        cluster.members().stream().filter(m -> m != slow).findAny().orElseThrow();

    slow.disk().slowDownReads(Duration.ofSeconds(3));
    for (int i = 0; i < 40; i++) {
      var _ =
          other
              .store()
              .async()
              .kv()
              .put(Bytes.utf8("k"), Bytes.utf8("large".repeat(500)), o -> o.withPrevious());
      simulation.sleep(Duration.ofMillis(300));
    }

    assertThat(cluster.leader()).isNotSameAs(slow);
    other.store().kv().put("k", "v", o -> o.timeout(Duration.ofMillis(500)));
  }

  @Test
  void leader_sendsOldEntriesFromASlowDisk_handsOver(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster();
    SimulatedMember slow = cluster.leader();
    SimulatedMember behind =
        cluster.members().stream().filter(m -> m != slow).findAny().orElseThrow();
    behind.stop();
    for (int i = 0; i < 100; i++) {
      slow.store().kv().put("k", "v" + i);
    }

    slow.disk().slowDownReads(Duration.ofSeconds(3));
    behind.restart();
    simulation.sleep(Duration.ofSeconds(30));

    assertThat(cluster.leader()).isNotSameAs(slow);
    assertThat(behind.store().kv().get("k").utf8()).isEqualTo("v99");
  }

  @Test
  void remove_memberIsStillRunning_stopsWithoutViolatingAnInvariant(Simulation simulation) {
    simulation.checkInvariants();
    SimulatedCluster cluster = simulation.cluster();

    cluster.member("a").store().cluster().membership().remove(MemberId.of("c"));
    simulation.sleep(Duration.ofSeconds(5));

    assertThat(cluster.member("c").store().status().failure()).isPresent();
  }

  @Test
  void clone_ofASoleVoterWithALearner_doesNotOpen(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.size(1).config(c -> c.clusterName("cloned")));
    SimulatedMember a = cluster.member("a");
    a.store()
        .cluster()
        .membership()
        .addLearner(MemberId.of("b"), cluster.join("b", config -> config).address());
    a.stop();
    SimulatedProcess clone = simulation.process("clone", process -> {});
    Path copy = clone.disk().directory().resolve("data");
    new DataFiles(simulation, a).copyTo(copy);
    cluster.awaitHealthy();
    simulation.network().delay(clone, a, Duration.ofMillis(200), Duration.ofMillis(200));
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("cloned")
            .self("a", "127.0.0.1:7999")
            .dataDirectory(copy)
            .build();

    assertThatThrownBy(() -> clone.call(() -> RaftStore.open(config)))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("is a copy");
  }

  @Test
  void quorumLoss_survivorCrashedJustAfterTheBootstrap_advisesARecovery(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(c -> c.electionTimeout(Duration.ofMillis(100))));
    cluster.members().forEach(SimulatedMember::kill);
    cluster.member("b").disk().lose();
    cluster.member("c").disk().lose();

    cluster.members().forEach(SimulatedMember::restart);
    simulation.sleep(Duration.ofSeconds(5));

    assertThat(cluster.member("a").store().cluster().localHealth().reason())
        .contains("forceNewCluster=a:");
  }
}
