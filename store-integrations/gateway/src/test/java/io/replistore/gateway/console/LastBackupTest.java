package io.replistore.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastBackupTest {
  @TempDir Path folder;

  /** A short interval, so that a new leader on a busy machine soon makes a backup. */
  private ScheduledBackups schedule(ReplicatedStore store) {
    return store
        .maintenance()
        .scheduleBackups(new BackupFolder(folder), o -> o.every(Duration.ofSeconds(10)));
  }

  private void awaitBackup(ReplicatedStore store) {
    ScheduledBackups backups = schedule(store);
    await().until(() -> backups.status().newest().isPresent());
  }

  @Test
  void backupOnTheLeader_isVisibleOnAFollower() {
    try (TestCluster cluster = TestCluster.open()) {
      assertThat(LastBackup.atLeader(cluster.followers().get(0).store().cluster())).isNull();
      cluster.members().forEach(member -> schedule(member.store()));
      await()
          .untilAsserted(() -> {
            ReplicatedStore leader = cluster.leader().store();
            new RequestMetrics().sample(leader);
            String reported = LastBackup.atLeader(cluster.followers().get(0).store().cluster());
            assertThat(leader.monitoring().scheduledBackups().get(0).newest())
                .map(Instant::toString)
                .get()
                .isEqualTo(reported);
          });
    }
  }

  @Test
  void publish_viewOfTheStore_reportsNothing() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      awaitBackup(store);
      LastBackup.publish(store.readOnly());
      assertThat(ClusterExtensions.of(store.cluster()).attributes(store.cluster().self()))
          .isEmpty();
    }
  }

  @Test
  void publish_allAttributesTaken_metricsResume() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      IntStream.range(0, 16)
          .forEach(i -> ClusterExtensions.of(store.cluster()).setAttribute("a" + i, ""));
      awaitBackup(store);
      RequestMetrics metrics = new RequestMetrics();
      metrics.sample(store);
      assertThat(metrics.all()).hasSize(1);
    }
  }
}
