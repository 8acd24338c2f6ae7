package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFilesTest {
  @TempDir Path root;

  @Test
  void bytes_tableThatASnapshotLinksTo_countsOnce() throws IOException {
    try (DataDirectory directory = DataDirectory.open(root, "orders", MemberId.of("a"))) {
      Path state = Files.createDirectories(directory.stateDirectory());
      Path snapshot = Files.createDirectories(directory.snapshotDirectory());
      DirectoryFiles files = new DirectoryFiles(directory);
      long before = files.bytes();

      Path table = Files.write(state.resolve("000007.sst"), new byte[1_000]);
      Files.createLink(snapshot.resolve("000007.sst"), table);
      Files.write(snapshot.resolve("000005.sst"), new byte[1_000]);

      assertThat(files.bytes() - before).isEqualTo(2_000);
    }
  }

  @Test
  void bytes_stagingDirectoryOfACheckpoint_isNotRead() throws IOException {
    try (DataDirectory directory = DataDirectory.open(root, "orders", MemberId.of("a"))) {
      DirectoryFiles files = new DirectoryFiles(directory);
      long before = files.bytes();

      Path staging = directory.snapshotDirectory().resolve("temp/state.tmp");
      Files.write(Files.createDirectories(staging).resolve("MANIFEST-000005"), new byte[1_000]);

      assertThat(files.bytes()).isEqualTo(before);
    }
  }
}
