package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.ReleasedRecipes;
import io.replistore.core.Releases;
import io.replistore.core.time.ManualTicker;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The backups of every release can be read and restored. */
class ReleasedBackupTest {
  @TempDir Path directory;

  private Path copied(String name) throws Exception {
    try (InputStream in = Releases.record(name).openStream()) {
      Path copy = directory.resolve(name);
      Files.copy(in, copy);
      return copy;
    }
  }

  private Backup backupOf(String release) throws Exception {
    return Backup.open(copied("backup-" + release));
  }

  /** The backup "backup-1" predates 0.2.0, and has that release's format. */
  static Stream<Arguments> backups() {
    return Stream.concat(
        Stream.of(arguments("backup-1", "0.2.0")),
        Releases.since("0.2.0").map(release -> arguments("backup-" + release, release)));
  }

  static Stream<String> withSchedules() {
    return Releases.since("0.2.0");
  }

  static Stream<String> withKeyTtls() {
    return Releases.since("0.4.0");
  }

  static Stream<String> withTtlsInVersions() {
    return Releases.since("0.5.0");
  }

  static Stream<String> withPlainJobs() {
    return Releases.since(ReleasedRecipes.SINCE);
  }

  @ParameterizedTest
  @MethodSource("backups")
  void backup_ofEachFormat_isRead(String name, String release) throws Exception {
    Backup backup = Backup.open(copied(name));

    assertThat(backup.header().format()).isEqualTo(Releases.isAtLeast(release, "0.5.0") ? 2 : 1);
    assertThat(backup.verify().leases()).isEqualTo(Releases.isAtLeast(release, "0.4.0") ? 2 : 1);
    assertThat(ReleasedBackup.content(backup)).isEqualTo(Files.readAllLines(copied(name + ".txt")));
    try (ReplicatedStore store = InMemoryStore.restore(backup)) {
      assertThat(store.coordination().counter("count").get().value()).isEqualTo(42);
      assertThat(store.coordination().queue("work").size()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("withKeyTtls")
  void restore_keepsKeyTtlsAndDeadLetters(String release) throws Exception {
    try (ReplicatedStore store = InMemoryStore.restore(backupOf(release))) {
      LeaseId lease = store.kv().get("/ttl").find().orElseThrow().lease();

      assertThat(store.leases().timeToLive(lease).granted()).isEqualTo(Duration.ofHours(2));
      assertThat(store.coordination().queue("failing").deadLetters().size()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("withTtlsInVersions")
  void restore_revisionBeforeALeaseEnded_keepsItsTtl(String release) throws Exception {
    Backup backup = backupOf(release);
    Revision before = Revision.of(backup.header().revision().value() - 1);

    try (ReplicatedStore store = InMemoryStore.restore(backup, r -> r.atRevision(before), o -> o)) {
      LeaseId lease = store.kv().get("/ended").find().orElseThrow().lease();

      assertThat(store.leases().timeToLive(lease).granted()).isEqualTo(Duration.ofHours(3));
    }
  }

  @ParameterizedTest
  @MethodSource("withPlainJobs")
  void restore_recipes_continue(String release) throws Exception {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store =
        InMemoryStore.restore(backupOf(release), r -> r, o -> o.ticker(clock))) {
      ReleasedBackup.recipes(store, clock).assertUsable(release);
    }
  }

  @ParameterizedTest
  @MethodSource("withSchedules")
  void assemble_scheduledBackupOfARelease_includesItsChanges(String release) throws Exception {
    Path folder = Path.of(Releases.record("backup-" + release + "-scheduled").toURI());
    Path assembled = directory.resolve("assembled");

    new BackupArchive(new BackupFolder(folder), "local").assemble(assembled);

    try (ReplicatedStore store = InMemoryStore.restore(Backup.open(assembled))) {
      assertThat(store.coordination().counter("count").get().value()).isEqualTo(43);
    }
  }
}
