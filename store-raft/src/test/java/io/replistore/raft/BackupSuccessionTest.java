package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.error.AmbiguousBackupException;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Clusters that replace each other and share a backup target. */
@NeedsSockets
class BackupSuccessionTest {
  @TempDir Path root;

  private RaftStoreConfig config(String directory) throws IOException {
    String address = "127.0.0.1:" + LoopbackPorts.free();
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self("a", address)
        .peers("a=" + address)
        .dataDirectory(root.resolve(directory))
        .build();
  }

  private static void writeAndBackUp(RaftStoreConfig config, String key, BackupFolder target) {
    try (ReplicatedStore store = RaftStore.open(config)) {
      await().ignoreExceptions().until(() -> store.kv().put(key, "1").revision().value() > 0);
      ScheduledBackups backups =
          store
              .maintenance()
              .scheduleBackups(
                  target,
                  o -> o.every(Duration.ofMillis(200)).keepLast(1).keepDaily(0).keepWeekly(0));
      await().until(() -> backups.status().made() >= 2); // Retention has run.
    }
  }

  @Test
  void assemble_requiresAChoiceAfterAnEmptyBootstrap_butNotAfterARestore() throws IOException {
    BackupFolder target = new BackupFolder(root.resolve("backups"));
    BackupArchive archive = new BackupArchive(target, "orders");
    Path file = root.resolve("assembled");
    writeAndBackUp(config("lost"), "lost", target);
    String lost = archive.clusters().get(0).id();
    writeAndBackUp(config("empty"), "empty", target);

    assertThatThrownBy(() -> archive.assemble(file)).isInstanceOf(AmbiguousBackupException.class);
    archive.clusterId(lost).assemble(file);

    for (String name : new String[] {"first restore", "second restore"}) {
      RaftStoreConfig config = config(name.replace(' ', '-'));
      RaftRecovery.restore(config, file);
      if (!OS.WINDOWS.isCurrentOs()) {
        assertThat(Files.getPosixFilePermissions(config.dataDirectory()))
            .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      }
      writeAndBackUp(config, name, target);

      archive.assemble(file);

      assertThat(Backup.open(file).get("lost")).as(name).isPresent();
      assertThat(Backup.open(file).get(name)).as(name).isPresent();
    }
    assertThat(archive.clusters()).hasSize(4);
  }
}
