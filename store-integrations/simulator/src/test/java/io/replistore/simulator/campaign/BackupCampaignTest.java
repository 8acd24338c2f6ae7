package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.raft.RaftRecovery;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Backups are scheduled under faults, all disks are lost, and the restore meets faults too. */
@Tag("slow")
class BackupCampaignTest {
  private static final BackupSchedule SCHEDULE =
      BackupSchedule.DEFAULT
          .every(Duration.ofSeconds(4))
          .changesEvery(Duration.ofSeconds(1))
          .keepLast(2);

  private Simulation simulation;
  private WriteLedger ledger;
  private SimulatedCluster cluster;
  private ClusterOperator operator;
  private Path storage;
  private String clusterName;
  private BackupArchive archive;

  @Simulated(seeds = 2)
  void totalLoss_restoresAPrefixOfTheHistoryIntoOneCluster(Simulation started) {
    simulation = started;
    boolean isAutomatic = simulation.random().nextBoolean();
    start(isAutomatic);
    // A second loss finds the backups of two clusters. The successor is chosen by their times, so
    // after a wrong clock the choice is left to the operator.
    int losses = simulation.random().nextInt(6) == 0 ? 2 : 1;
    Fault[] kinds =
        Stream.of(ClusterOperator.TRANSIENT_FAULTS)
            .filter(kind -> losses == 1 || kind != Fault.CLOCK_SKEW)
            .toArray(Fault[]::new);
    cluster.injectFaults(Duration.ofSeconds(5), kinds);

    for (int i = 0; i < losses; i++) {
      Revision archived = awaitBackup();
      operator.sleepUpTo(Duration.ofSeconds(1));
      cluster.members().forEach(SimulatedMember::kill);
      cluster.members().forEach(member -> member.disk().lose());
      int firstAfterLoss = ledger.attempts();
      if (!isAutomatic) {
        restoreByHand();
      }
      restartDuringFaults(kinds);

      verifyRestored(archived, firstAfterLoss);
      operator.verify(ledger, 3);
    }
  }

  private void start(boolean isAutomatic) {
    ledger = new WriteLedger(simulation);
    storage = simulation.process("storage", process -> {}).disk().directory();
    Path folder = simulation.process("backups", process -> {}).disk().directory();
    cluster =
        simulation.cluster(
            o ->
                o.config(c -> isAutomatic ? c.restoreFrom(new BackupFolder(folder)) : c)
                    .application(
                        store -> {
                          var unused =
                              store
                                  .maintenance()
                                  .scheduleBackups(new BackupFolder(folder), s -> SCHEDULE);
                          ledger.run(store);
                        }));
    operator = new ClusterOperator(simulation, cluster);
    clusterName = cluster.leader().store().cluster().name();
    archive = new BackupArchive(new BackupFolder(folder), clusterName);
  }

  /** Backups must resume after the faults. Returns a revision that they contain. */
  private Revision awaitBackup() {
    AtomicReference<Revision> written = new AtomicReference<>(Revision.ZERO);
    operator.inTime(
        () -> {
          operator.retry(store -> written.set(ledger.write(store)));
          simulation.note("operator: waits for a backup of revision " + written);
          while (archive.clusters().stream().allMatch(c -> c.revision().isBefore(written.get()))) {
            simulation.sleep(Duration.ofMillis(500));
          }
        });
    return written.get();
  }

  private void restoreByHand() {
    Path file = storage.resolve("assembled");
    simulation.note("operator: restores revision " + archive.assemble(file).revision());
    String[] peers =
        cluster.members().stream().map(m -> m.name() + "=" + m.address()).toArray(String[]::new);
    for (SimulatedMember member : cluster.members()) {
      RaftRecovery.restore(
          RaftStoreConfig.builder()
              .clusterName(clusterName)
              .self(member.name(), member.address())
              .peers(peers)
              .dataDirectory(member.dataDirectory())
              .build(),
          file);
    }
  }

  /** A restore is short, so one member also crashes at about that time. */
  private void restartDuringFaults(Fault[] kinds) {
    operator.duringFaults(
        Duration.ofSeconds(2),
        kinds,
        () -> {
          cluster.members().forEach(SimulatedMember::restart);
          operator.sleepUpTo(Duration.ofMillis(simulation.random().nextBoolean() ? 200 : 2_000));
          SimulatedMember victim = operator.pick(cluster.members());
          victim.kill();
          victim.restart();
        });
  }

  private void verifyRestored(Revision archived, int firstAfterLoss) {
    TreeMap<Integer, Revision> stored = new TreeMap<>();
    operator.inTime(() -> operator.retry(store -> stored.putAll(WriteLedger.read(store))));
    Map<Integer, Revision> restored = stored.headMap(firstAfterLoss);
    assertThat(restored).as("the restored writes").containsValue(archived);
    Revision end = Collections.max(restored.values());

    Map<Integer, Revision> before = new TreeMap<>(ledger.acknowledged()).headMap(firstAfterLoss);
    before.forEach(
        (number, revision) -> {
          if (revision.isAfter(end)) {
            ledger.forget(number);
          }
        });
    Revision highest = Collections.max(before.values());
    operator.inTime(
        () -> operator.retry(store -> assertThat(ledger.write(store)).isGreaterThan(highest)));
    assertThat(stored.tailMap(firstAfterLoss).values()).allMatch(after -> after.isAfter(highest));
  }
}
