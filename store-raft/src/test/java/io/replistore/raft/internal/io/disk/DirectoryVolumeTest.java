package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.io.jraft.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryVolumeTest {
  @TempDir Path root;

  @Test
  void fileBytes_tableThatASnapshotLinksTo_countsOnce() throws IOException {
    try (DataDirectory directory = DataDirectory.open(root, "orders", MemberId.of("a"))) {
      Path state = Files.createDirectories(directory.stateDirectory());
      Path snapshot = Files.createDirectories(directory.snapshotDirectory());
      Volume volume = new DirectoryVolume(directory, Optional::empty, Optional::empty);
      long before = volume.fileBytes();

      Path table = Files.write(state.resolve("000007.sst"), new byte[1_000]);
      Files.createLink(snapshot.resolve("000007.sst"), table);
      Files.write(snapshot.resolve("000005.sst"), new byte[1_000]);

      assertThat(volume.fileBytes() - before).isEqualTo(2_000);
    }
  }

  @Test
  void fileBytes_stagingDirectoryOfACheckpoint_isNotRead() throws IOException {
    try (DataDirectory directory = DataDirectory.open(root, "orders", MemberId.of("a"))) {
      Volume volume = new DirectoryVolume(directory, Optional::empty, Optional::empty);
      long before = volume.fileBytes();

      Path staging = directory.snapshotDirectory().resolve("temp/state.tmp");
      Files.write(Files.createDirectories(staging).resolve("MANIFEST-000005"), new byte[1_000]);

      assertThat(volume.fileBytes()).isEqualTo(before);
    }
  }
}
