package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writing a backup file when its directory cannot be synced. */
class BackupFileTest {
  @TempDir Path directory;

  private void write(DurableFiles.Sync sync) throws IOException {
    BackupFile.write(
        directory.resolve("backup"),
        out -> {
          out.write(1);
          return 1;
        },
        sync);
  }

  @Test
  void write_directorySyncUnsupported_succeeds() throws IOException {
    write(rejected -> {
      throw new IOException("Invalid argument");
    });

    assertThat(directory.resolve("backup")).hasSize(1);
  }

  @Test
  void write_firstDirectorySyncFails_stillSyncsTheName() throws IOException {
    List<Path> synced = new ArrayList<>();

    write(flaky -> {
      if (Files.notExists(flaky.resolve("backup"))) {
        throw new IOException("Input/output error");
      }
      synced.add(flaky);
    });

    assertThat(synced).containsExactly(directory);
  }

  @Test
  void write_directorySyncStopsWorking_fails() {
    assertThatThrownBy(() ->
            write(failing -> {
              if (Files.exists(failing.resolve("backup"))) {
                throw new IOException("Input/output error");
              }
            }))
        .isInstanceOf(IOException.class);
  }
}
