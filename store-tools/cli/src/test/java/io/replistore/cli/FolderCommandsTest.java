package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupHeader;
import io.replistore.core.Backup;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read a folder of scheduled backups. */
class FolderCommandsTest {
  private static final String FULL = "local-19700101T000000.000Z.backup";
  private static final String SECOND = "local-19700101T000200.000Z.changes";
  private static final String THIRD = "local-19700101T000300.000Z.changes";

  @TempDir Path directory;
  private Path folder;

  @BeforeEach
  void makeBackups() {
    folder = directory.resolve("backups");
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      store
          .maintenance()
          .scheduleBackups(
              new BackupFolder(folder), o -> o.incrementalEvery(Duration.ofMinutes(1)));
      clock.advance(Duration.ZERO);
      for (int i = 0; i < 3; i++) {
        store.kv().put("k" + i, "v");
        clock.advance(Duration.ofMinutes(1));
      }
    }
  }

  @Test
  void inspect_listsTheFilesOfEachCluster() throws IOException {
    Files.writeString(folder.resolve("notes.txt"), "");

    CommandRun run = CommandRun.of("inspect", folder);

    assertThat(run.status()).isZero();
    assertThat(run.out())
        .startsWith("local, cluster ID none: ")
        .containsSubsequence(
            FULL + "  full backup at revision 1\n",
            THIRD + "  changes from revision 4 to 4\n",
            "ignored: notes.txt");
    assertThat(CommandRun.of("inspect", "--json", folder).out())
        .contains(
            "{\"file\":\""
                + THIRD
                + "\",\"time\":\"1970-01-01T00:03:00Z\",\"after\":3,\"revision\":4}");
  }

  @Test
  void verify_missingFile_reportsTheGap() throws IOException {
    CommandRun intact = CommandRun.of("verify", folder);
    assertThat(intact.out()).endsWith(folder + ": valid, 4 files, no gaps\n");
    assertThat(intact.status()).isZero();

    Files.delete(folder.resolve(SECOND));

    CommandRun run = CommandRun.of("verify", folder);
    assertThat(run.out())
        .contains("gap: the file with revisions 3 to 3 is missing before " + THIRD);
    assertThat(run.status()).isEqualTo(1);
    assertThat(CommandRun.of("verify", "--json", folder).out())
        .contains("\"gaps\":[{\"after\":2,\"through\":3,\"nextFile\":\"" + THIRD + "\"}]");
  }

  @Test
  void verify_damagedFiles_reportsEach() throws IOException {
    byte[] bytes = Files.readAllBytes(folder.resolve(FULL));
    Files.write(folder.resolve(FULL), Arrays.copyOf(bytes, bytes.length - 1));
    Files.writeString(folder.resolve(THIRD), "something else entirely");

    CommandRun run = CommandRun.of("verify", folder);

    assertThat(run.out()).contains(FULL + " is truncated", THIRD + " is not a backup");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void verify_directoryWithoutBackups_fails() {
    CommandRun run = CommandRun.of("verify", directory);

    assertThat(run.errors()).contains("has no scheduled backups");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void assemble_severalClusters_listsThemAndRequiresAChoice() throws IOException {
    BackupHeader old = Backup.open(folder.resolve(FULL)).header();
    BackupHeader empty =
        new BackupHeader(
            1,
            "local",
            Optional.of("b1"),
            old.member(),
            old.revision(),
            Optional.empty(),
            0,
            old.createdAt().plusSeconds(3600),
            "test");
    new BackupFolder(folder)
        .write(
            "local-19700101T010000.000Z.backup",
            out -> BackupWriter.write(FileHeader.of(empty), blocks -> {}, () -> {}, out, false));
    Path file = directory.resolve("assembled");

    CommandRun run = CommandRun.of("assemble", folder, file, "--cluster", "local");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors())
        .contains("--cluster-id", "  cluster ID b1: 0 bytes", "  cluster ID none");
    assertThat(file).doesNotExist();
    assertThat(
            CommandRun.of("assemble", folder, file, "--cluster", "local", "--cluster-id", "none")
                .out())
        .contains("3 keys at revision 4");
  }
}
