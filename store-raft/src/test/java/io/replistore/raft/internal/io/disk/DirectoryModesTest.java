package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class DirectoryModesTest {
  private static final int GROUP = 070;
  private static final int GROUP_AND_OTHERS = 077;
  private static final int SETGID = 02000;

  @TempDir Path volume;
  private Path root;

  /** The group's access that the umask allows. */
  private int allowed;

  @BeforeEach
  void readUmask() throws IOException {
    root = volume.resolve("data");
    allowed = mode(Files.createDirectory(volume.resolve("probe"))) & GROUP;
  }

  private RaftStoreConfig config() {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self("a", "127.0.0.1:7000")
        .dataDirectory(root)
        .build();
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:mode") & 07777;
  }

  private static void chmod(Path path, int mode) throws IOException {
    Files.setAttribute(path, "unix:mode", mode);
  }

  private List<Path> entries() throws IOException {
    try (Stream<Path> entries = Files.list(root)) {
      return entries.toList();
    }
  }

  /** Creates each kind of entry anew: one repair leaves {@code kept}, the other {@code damaged}. */
  private void openAndRepair() throws IOException {
    for (long clusterRevision : new long[] {0, 5}) {
      DirectoryDisk.open(config()).close();
      new DamagedDirectory(config()).setAside(5, clusterRevision, 0);
    }
    DirectoryDisk.open(config()).close();
    assertThat(entries()).contains(root.resolve("kept"), root.resolve("damaged"));
  }

  private void assertOnlyTheGroupHasAccess(Path path) throws IOException {
    int expected = Files.isDirectory(path) ? allowed : allowed & 060;
    assertThat(mode(path) & GROUP_AND_OTHERS).as("%s", path).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {0755, 0750, 01777})
  void newDirectory_isPrivate(int ofParent) throws IOException {
    chmod(volume, ofParent);
    openAndRepair();

    assertThat(mode(root)).isEqualTo(0700);
  }

  @Test
  void directoryFromMkdir_getsPrivateEntries() throws IOException {
    chmod(Files.createDirectory(root), 0755);
    openAndRepair();

    for (Path entry : entries()) {
      assertThat(mode(entry) & GROUP_AND_OTHERS).as("%s", entry).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {02775, 0770, 03777})
  void volumeOfAGroup_staysUsableForItsNextUser(int ofVolume) throws IOException {
    chmod(volume, ofVolume);
    openAndRepair();

    assertOnlyTheGroupHasAccess(root);
    for (Path entry : entries()) {
      assertOnlyTheGroupHasAccess(entry);
    }
    try (DirectoryDisk disk = DirectoryDisk.open(config())) {
      assertOnlyTheGroupHasAccess(disk.newStagingDirectory());
    }
  }

  @Test
  void existingEntries_loseOnlyTheAccessOfOthers() throws IOException {
    openAndRepair();
    chmod(root, 0755);
    List<Path> entries = entries();
    for (Path entry : entries) {
      chmod(entry, Files.isDirectory(entry) ? SETGID | 0775 : 0664);
    }
    chmod(Files.createFile(root.resolve("index.html")), 0644);

    DirectoryDisk.open(config()).close();

    for (Path entry : entries.stream().filter(Files::exists).toList()) {
      assertThat(mode(entry))
          .as("%s", entry)
          .isEqualTo(Files.isDirectory(entry) ? SETGID | 0770 : 0660);
    }
    assertThat(mode(root)).isEqualTo(0755);
    assertThat(mode(root.resolve("index.html"))).isEqualTo(0644);
  }

  @Test
  void monitorInTheGroupOfAnOlderDirectory_keepsItsAccessAfterARepair() throws IOException {
    DirectoryDisk.open(config()).close();
    chmod(root, 0705 | allowed);
    for (Path entry : entries()) {
      chmod(entry, (0705 | allowed) & (Files.isDirectory(entry) ? 0777 : 0666));
    }
    openAndRepair();

    for (Path entry : entries()) {
      assertOnlyTheGroupHasAccess(entry);
    }
  }

  @Test
  void entryWhoseModeCannotBeChanged_doesNotPreventTheStart() throws IOException {
    DirectoryDisk.open(config()).close();
    // Not even root can change the mode of a process's directory.
    Files.createSymbolicLink(root.resolve(DirectoryReplacement.OLD), Path.of("/proc/self"));

    DirectoryDisk.open(config()).close();
  }
}
