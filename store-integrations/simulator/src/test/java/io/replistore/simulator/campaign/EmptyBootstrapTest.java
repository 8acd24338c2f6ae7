package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.BackupArchive;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A cluster with backups, but without {@code restoreFrom}, loses all its disks. */
@NeedsProcesses
class EmptyBootstrapTest {
  private static final BackupSchedule SCHEDULE =
      BackupSchedule.DEFAULT.every(Duration.ofSeconds(5));

  private volatile Predicate<MemberId> schedules = member -> true;
  private Deployment deployment;
  private ClusterOperator operator;
  private SimulatedCluster cluster;

  @Simulated(seeds = 1)
  void allDisksLost_waits_andTheRemedyRestoresTheData(Simulation simulation) {
    loseAllDisks(simulation);

    cluster.members().forEach(SimulatedMember::restart);
    cluster.members().forEach(member -> operator.until(member, EmptyBootstrapTest::namesTheRemedy));

    operator.shutDown(cluster.members());
    deployment.setOptions((name, config) -> config.restoreFrom(deployment.backups));
    operator.duringFaults(
        Duration.ofSeconds(4), () -> cluster.members().forEach(SimulatedMember::restart));

    assertThat(operator.<Boolean>get(store -> store.kv().get("order").exists())).isTrue();
    assertThat(operator.<Long>get(EmptyBootstrapTest::nextId)).isGreaterThan(100_000_000);
    awaitBackupOf(operator.get(store -> store.kv().put("order", "shipped").revision()));
    operator.onEach(
        store -> assertThat(store.status().alarms()).doesNotContain(Alarm.DATA_SET_ASIDE));
  }

  @Simulated(seeds = 1)
  void oneMemberSeesTheBackups_allWait_untilTheyAreMovedAway(Simulation simulation) {
    loseAllDisks(simulation);
    SimulatedMember first = cluster.members().getFirst();
    schedules = member -> member.name().equals(first.name());

    cluster.members().forEach(SimulatedMember::restart);
    operator.until(first, EmptyBootstrapTest::namesTheRemedy);
    simulation.sleep(Duration.ofSeconds(15));
    for (SimulatedMember member : cluster.members()) {
      assertThat(member.call(() -> member.store().cluster().leader())).isEmpty();
    }

    var dryRun = operator.start(() -> first.call(() -> readFlag(first.store())));
    simulation.sleep(Duration.ofSeconds(10));
    assertThat(dryRun.isDone()).as("the backup may have another value than the default").isFalse();

    deployment.deleteBackups();
    cluster.awaitHealthy();
    operator.until(first, _ -> dryRun.isDone());
    assertThat(operator.<Boolean>get(store -> store.kv().get("order").exists())).isFalse();
  }

  private void loseAllDisks(Simulation simulation) {
    deploy(simulation);
    var _ = operator.get(EmptyBootstrapTest::nextId);
    awaitBackupOf(operator.get(store -> store.kv().put("order", "paid").revision()));
    operator.shutDown(cluster.members());
    cluster.members().forEach(member -> member.disk().lose());
  }

  private void deploy(Simulation simulation) {
    Plan plan = Plan.ofDefaults(3, Optional.empty(), List.of());
    deployment =
        new Deployment(
            simulation,
            plan,
            store -> {
              if (schedules.test(store.status().member())) {
                var _ = store.maintenance().scheduleBackups(deployment.backups, o -> SCHEDULE);
              }
            });
    deployment.setFounders(Stream.generate(deployment::add).limit(plan.voters()).toList());
    operator = new ClusterOperator(simulation, deployment, Runnable::run);
    operator.exclude(List.of(Fault.CLOCK_SKEW)); // The times of the backups order the clusters.
    cluster = deployment.cluster;
    cluster.awaitHealthy();
  }

  private void awaitBackupOf(Revision written) {
    BackupArchive archive = new BackupArchive(deployment.backups, Deployment.CLUSTER_NAME);
    operator.until(
        cluster.leader(),
        store -> archive.clusters().stream().anyMatch(one -> !one.revision().isBefore(written)));
  }

  private static boolean readFlag(ReplicatedStore store) {
    return store.coordination().config("/flags/", flags -> flags.flag("dry-run", false)).value();
  }

  private static long nextId(ReplicatedStore store) {
    return store.coordination().sequence("ids").next();
  }

  private static boolean namesTheRemedy(ReplicatedStore store) {
    return store.cluster().localHealth().reason().contains("replistore.restore-from");
  }
}
