package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.BackupFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Files that other processes leave in a backup folder. */
class BackupFolderTest {
  private static final String UNFINISHED = "backup.7c0e51d2-9a4b-4f63-8f63-5a1c90de120";

  @TempDir Path directory;

  private void make(String name, Duration age) throws Exception {
    age(Files.createFile(directory.resolve(name)), age);
  }

  private static void age(Path file, Duration age) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
  }

  private void write() throws Exception {
    new BackupFolder(directory).write("new", out -> out.write(1));
  }

  @Test
  void write_deletesLeftoversOfAKilledProcess() throws Exception {
    make(UNFINISHED + "1.part", Duration.ofMinutes(16));
    make(UNFINISHED + "2.part", Duration.ofMinutes(14));
    make("film.part", Duration.ofDays(2));

    write();

    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder("new", UNFINISHED + "2.part", "film.part");
  }

  /** Other processes assume that the writer was killed. */
  @Test
  void write_pausedForLong_failsAndLeavesNothing() throws Exception {
    BackupFolder folder = new BackupFolder(directory);

    assertThatThrownBy(() ->
            folder.write(
                "paused",
                out -> {
                  out.write(1);
                  age(directory.toFile().listFiles()[0].toPath(), Duration.ofMinutes(16));
                  folder.write("new", other -> other.write(1));
                  out.write(2);
                }))
        .isInstanceOf(NoSuchFileException.class);

    assertThat(directory.toFile().list()).containsExactly("new");
  }

  /** A dangling link is listed but cannot be found, like a file that is renamed concurrently. */
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void write_whileAnotherFileIsFinished_doesNotFail() throws Exception {
    Files.createSymbolicLink(directory.resolve(UNFINISHED + "3.part"), Path.of("missing"));

    write();

    assertThat(directory.resolve("new")).hasSize(1);
  }
}
