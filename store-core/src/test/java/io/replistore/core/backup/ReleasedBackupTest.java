package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The backups of every release can be read and restored. */
class ReleasedBackupTest {
  @TempDir Path directory;

  private Path copied(String name) throws Exception {
    try (InputStream in = getClass().getResourceAsStream("/released/" + name)) {
      Path copy = directory.resolve(name);
      Files.copy(in, copy);
      return copy;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "backup-1, 1, 1",
    "backup-0.2.0, 1, 1",
    "backup-0.3.0, 1, 1",
    "backup-0.4.0, 1, 2",
    "backup-0.5.0, 2, 2"
  })
  void backup_ofEachFormat_isRead(String name, int format, int leases) throws Exception {
    Backup backup = Backup.open(copied(name));

    assertThat(backup.header().format()).isEqualTo(format);
    assertThat(backup.verify().leases()).isEqualTo(leases);
    assertThat(ReleasedBackup.content(backup)).isEqualTo(Files.readAllLines(copied(name + ".txt")));
    try (ReplicatedStore store = InMemoryStore.restore(backup)) {
      assertThat(store.coordination().counter("count").get().value()).isEqualTo(42);
      assertThat(store.coordination().queue("work").size()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup-0.4.0", "backup-0.5.0"})
  void restore_keepsKeyTtlsAndDeadLetters(String name) throws Exception {
    try (ReplicatedStore store = InMemoryStore.restore(Backup.open(copied(name)))) {
      LeaseId lease = store.kv().get("/ttl").find().orElseThrow().lease();

      assertThat(store.leases().timeToLive(lease).granted()).isEqualTo(Duration.ofHours(2));
      assertThat(store.coordination().queue("failing").deadLetters().size()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = "backup-0.5.0")
  void restore_revisionBeforeALeaseEnded_keepsItsTtl(String name) throws Exception {
    Backup backup = Backup.open(copied(name));
    Revision before = Revision.of(backup.header().revision().value() - 1);

    try (ReplicatedStore store = InMemoryStore.restore(backup, r -> r.atRevision(before), o -> o)) {
      LeaseId lease = store.kv().get("/ended").find().orElseThrow().lease();

      assertThat(store.leases().timeToLive(lease).granted()).isEqualTo(Duration.ofHours(3));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup-0.2.0-scheduled",
        "backup-0.3.0-scheduled",
        "backup-0.4.0-scheduled",
        "backup-0.5.0-scheduled"
      })
  void assemble_scheduledBackupOfARelease_includesItsChanges(String name) throws Exception {
    Path folder = Path.of(getClass().getResource("/released/" + name).toURI());
    Path assembled = directory.resolve("assembled");

    new BackupArchive(new BackupFolder(folder), "local").assemble(assembled);

    try (ReplicatedStore store = InMemoryStore.restore(Backup.open(assembled))) {
      assertThat(store.coordination().counter("count").get().value()).isEqualTo(43);
    }
  }
}
