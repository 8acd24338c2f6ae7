package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedDirectoryTest {
  @TempDir Path root;
  @TempDir Path otherDisk;

  private RaftStoreConfig config(String member) {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self(member, "127.0.0.1:7000")
        .dataDirectory(root)
        .build();
  }

  private DamagedDirectory used(String content) throws IOException {
    DirectoryDisk.open(config("a")).close();
    Files.writeString(root.resolve("log/CURRENT"), content);
    return new DamagedDirectory(config("a"));
  }

  private void assertJoinsEmpty() {
    try (DirectoryDisk disk = DirectoryDisk.open(config("a"))) {
      assertThat(disk.incarnation()).isGreaterThan(Incarnation.FIRST);
      assertThat(root.resolve("log")).isEmptyDirectory();
    }
  }

  @Test
  void setAside_twice_keepsOnlyTheLastContentAndLeavesOtherFiles() throws IOException {
    Files.writeString(root.resolve("notes.txt"), "mine");
    used("first").setAside(5, 5, 0);
    used("second").setAside(5, 5, 0);

    assertJoinsEmpty();
    assertThat(root.resolve("damaged/log/CURRENT")).hasContent("second");
    assertThat(root.resolve("damaged/damaged")).doesNotExist();
    assertThat(root.resolve("notes.txt")).hasContent("mine");
  }

  @ParameterizedTest
  @CsvSource({
    "meta/DIVERGED, 9", // another history
    "meta/DISPUTED, 9", // outvoted
    "IDENTITY, 9", // possibly another cluster
    "notes.txt, 0", // its cluster was restored or recovered
    "notes.txt, 6" // ahead of its cluster
  })
  void setAside_notCoveredByTheCluster_outlastsLaterRepairs(String written, long clusterRevision)
      throws IOException {
    DamagedDirectory directory = used("best");
    Files.writeString(root.resolve(written), "text");
    directory.setAside(7, clusterRevision, 0);

    used("covered").setAside(8, 9, 0);
    used("ahead").setAside(10, 9, 0);

    assertJoinsEmpty();
    assertThat(root.resolve("kept/1-revision-7/log/CURRENT")).hasContent("best");
    assertThat(root.resolve("kept/2-revision-10/log/CURRENT")).hasContent("ahead");
    assertThat(new KeptData(root).list())
        .extracting(KeptData.Entry::revision)
        .containsExactly("7", "10");
  }

  @Test
  void setAside_crashedWhileKeeping_stillKeeps() throws IOException {
    DamagedDirectory directory = used("best");
    Files.createFile(Files.createDirectory(root.resolve("damaged")).resolve("KEEP"));
    Files.write(root.resolve("IDENTITY"), DamagedDirectory.MOVING);

    directory.setAside(0, 9, 0);

    assertThat(root.resolve("kept/1-revision-unknown/log/CURRENT")).hasContent("best");
  }

  @Test
  void open_divergedFilesLeftByAnOlderRelease_keepsThem() throws IOException {
    Files.createFile(Files.createDirectories(root.resolve("damaged/meta")).resolve("DIVERGED"));

    DirectoryDisk.open(config("a")).close();

    assertThat(root.resolve("kept/1-revision-unknown/meta/DIVERGED")).exists();
  }

  @Test
  void replaceWith_twice_keepsBothFormerDirectories() throws IOException {
    used("first");
    for (String content : new String[] {"second", "third"}) {
      Path next = root.resolve("next");
      Files.writeString(Files.createDirectories(next.resolve("log")).resolve("CURRENT"), content);
      try (ClosedDirectory closed = ClosedDirectory.lock(root)) {
        closed.replaceWith(next);
      }
    }

    assertThat(root.resolve("kept/1-revision-unknown/log/CURRENT")).hasContent("first");
    assertThat(root.resolve("before-recovery/log/CURRENT")).hasContent("second");
  }

  @Test
  void setAside_crashedHalfway_isStillDamagedAndContinues() throws IOException {
    DamagedDirectory directory = used("old");
    Files.createDirectory(root.resolve("damaged"));
    Files.write(root.resolve("IDENTITY"), DamagedDirectory.MOVING);
    Files.move(root.resolve("log"), root.resolve("damaged/log"));
    assertThatThrownBy(() -> DirectoryDisk.open(config("a")))
        .isInstanceOf(CorruptionException.class);
    assertThat(directory.isOfMember()).isTrue();

    directory.setAside(5, 5, 0);

    assertJoinsEmpty();
    assertThat(root.resolve("damaged/log/CURRENT")).hasContent("old");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void setAside_logIsOnAnotherDisk_keepsTheLink() throws IOException {
    DirectoryDisk.open(config("a")).close();
    Files.delete(root.resolve("log"));
    Files.createSymbolicLink(root.resolve("log"), otherDisk);

    used("old").setAside(5, 5, 0);

    assertJoinsEmpty();
    assertThat(root.resolve("log")).isSymbolicLink();
    assertThat(root.resolve("damaged/log/CURRENT")).hasContent("old");
  }

  @Test
  void setAside_foreignOrOpenDirectory_touchesNothing() throws IOException {
    DamagedDirectory own = used("old");

    assertThatThrownBy(() -> new DamagedDirectory(config("b")).setAside(5, 5, 0))
        .isInstanceOf(DataDirectoryMismatchException.class);
    try (DirectoryDisk open = DirectoryDisk.open(config("a"))) {
      assertThatThrownBy(() -> own.setAside(5, 5, 0))
          .isInstanceOf(DataDirectoryInUseException.class);
    }

    assertThat(root.resolve("damaged")).doesNotExist();
  }

  @Test
  void identify_passesOnWhatIsReadable_orElseIsANewIncarnation() throws IOException {
    DamagedDirectory directory = used("old");
    try (DirectoryDisk disk = DirectoryDisk.open(config("a"))) {
      disk.record(new ClusterId(11, true));
    }
    MemoryDisk standIn = new MemoryDisk(otherDisk);

    directory.identify(standIn);
    assertThat(standIn.clusterId()).isEqualTo(new ClusterId(11, true));
    assertThat(standIn.incarnation()).isEqualTo(Incarnation.FIRST);

    Files.writeString(root.resolve("IDENTITY"), "garbage");
    directory.identify(standIn);
    assertThat(standIn.incarnation()).isGreaterThan(Incarnation.FIRST);
  }

  @Test
  void isOfMember_waitsToBeAdmittedAndHasNoLogYet_isTrue() throws IOException {
    try (DirectoryDisk disk = DirectoryDisk.open(config("a"))) {
      disk.openState().close();
    }
    Files.writeString(root.resolve("IDENTITY"), "garbage");

    assertThat(new DamagedDirectory(config("a")).isOfMember()).isTrue();
  }

  @Test
  void isOfMember_crashedBeforeItHadADatabase_isTrue() throws IOException {
    DirectoryDisk.open(config("a")).close();
    Files.writeString(root.resolve("IDENTITY"), "garbage");
    DamagedDirectory directory = new DamagedDirectory(config("a"));
    assertThat(directory.isOfMember()).isTrue();

    Files.createFile(root.resolve("state/LOCK"));
    Files.createFile(root.resolve("FAILED_START"));
    Files.createFile(root.resolve("member"));
    assertThat(directory.isOfMember()).isTrue();

    Files.createFile(Files.createDirectory(root.resolve("before-recovery")).resolve("IDENTITY"));
    assertThat(directory.isOfMember()).as("an earlier recovery left these").isTrue();

    Files.writeString(root.resolve("notes.txt"), "another program's");
    assertThat(directory.isOfMember()).isFalse();
  }

  @Test
  void isOfMember_anotherProgramsFilesOrAnUnfinishedRestore_isFalse() throws IOException {
    Files.createDirectory(root.resolve("log"));
    Files.writeString(root.resolve("log/syslog"), "text");
    DamagedDirectory directory = new DamagedDirectory(config("a"));
    assertThat(directory.isOfMember()).isFalse();

    Files.writeString(root.resolve("log/CURRENT"), "MANIFEST-000001");
    assertThat(directory.isOfMember()).isTrue();

    Files.createFile(root.resolve(DataDirectory.FILLING));
    assertThat(directory.isOfMember()).isFalse();
  }
}
