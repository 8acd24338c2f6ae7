package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Problem;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.cluster.Alarm;
import io.replistore.core.BackupArchive;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A cluster with backups, but without {@code restoreFrom}, loses all its disks. */
@NeedsProcesses
class EmptyBootstrapTest {
  private static final BackupSchedule SCHEDULE =
      BackupSchedule.DEFAULT.every(Duration.ofSeconds(5));

  private Deployment deployment;
  private ClusterOperator operator;
  private SimulatedCluster cluster;

  @Simulated(seeds = 1)
  void allDisksLost_warns_andTheRemedyRestoresTheData(Simulation simulation) throws IOException {
    deploy(simulation);
    awaitBackupOf(operator.get(store -> store.kv().put("order", "paid").revision()));
    operator.shutDown(cluster.members());
    List<String> earlier = deployment.backups.list();

    cluster.members().forEach(member -> member.disk().lose());
    operator.duringFaults(
        Duration.ofSeconds(4), () -> cluster.members().forEach(SimulatedMember::restart));

    operator.until(cluster.leader(), EmptyBootstrapTest::namesTheRemedy);
    operator.deployRolling();
    operator.until(cluster.leader(), EmptyBootstrapTest::namesTheRemedy);

    operator.shutDown(cluster.members());
    cluster.members().forEach(member -> member.disk().lose());
    for (String file : deployment.backups.list()) {
      if (!earlier.contains(file)) {
        deployment.backups.delete(file);
      }
    }
    deployment.setOptions((name, config) -> config.restoreFrom(deployment.backups));
    cluster.awaitHealthy();

    assertThat(operator.<Boolean>get(store -> store.kv().get("order").exists())).isTrue();
    awaitBackupOf(operator.get(store -> store.kv().put("order", "shipped").revision()));
    operator.onEach(
        store -> assertThat(store.status().alarms()).doesNotContain(Alarm.DATA_SET_ASIDE));
  }

  private void deploy(Simulation simulation) {
    Plan plan = Plan.ofDefaults(3, Optional.empty(), List.of());
    deployment =
        new Deployment(
            simulation,
            plan,
            store -> {
              var _ = store.maintenance().scheduleBackups(deployment.backups, o -> SCHEDULE);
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

  private static boolean namesTheRemedy(ReplicatedStore store) {
    return store.coordination().admin().problems().stream()
        .filter(problem -> problem.code().equals(Alarm.DATA_SET_ASIDE.name()))
        .map(Problem::description)
        .anyMatch(text -> text.contains("replistore.restore-from"));
  }
}
