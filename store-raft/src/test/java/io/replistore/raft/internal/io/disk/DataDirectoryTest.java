package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.internal.common.notes.UpgradeNote;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
  private static final MemberId MEMBER = MemberId.of("node-a");

  @TempDir Path temp;

  private DataDirectory open() {
    return DataDirectory.open(root(), "orders", MEMBER);
  }

  private Path root() {
    return temp.resolve("data/a");
  }

  @Test
  void open_first_writesTheIdentity() throws IOException {
    open().close();

    assertThat(Files.readString(root().resolve("IDENTITY")))
        .isEqualTo(Checksums.seal("format=1\ncluster=orders\nmember=node-a\nterm=0\nindex=0\n"));
    assertThat(root().resolve("IDENTITY.tmp")).doesNotExist();
    open().close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void open_crashDuringAdoption_keepsTheSnapshotOnlyIfItWasCommitted(boolean isCommitted)
      throws IOException {
    try (DataDirectory directory = open()) {
      Files.createDirectories(root().resolve("adopted/snapshot/snapshot_1"));
      Files.createDirectories(root().resolve("staging/1/state"));
      if (isCommitted) {
        directory.recordBase(7);
      }
    }
    try (DataDirectory directory = open()) {
      assertThat(directory.newestSnapshotIndex()).isEqualTo(isCommitted ? 1 : 0);
      assertThat(root().resolve("adopted")).doesNotExist();
      assertThat(root().resolve("staging/1")).doesNotExist();
    }
  }

  @Test
  void record_isPersisted_andNeverDecreases() throws IOException {
    try (DataDirectory directory = open()) {
      assertThat(directory.identity().hasParticipated()).isFalse();
      directory.record(3, 0);
      directory.record(0, 70);
      directory.record(2, 60);
    }
    try (DataDirectory directory = open()) {
      assertThat(directory.identity()).isEqualTo(new DirectoryIdentity("orders", "node-a", 3, 70));
      assertThat(directory.identity().hasParticipated()).isTrue();
    }
    assertThat(Files.readString(root().resolve("IDENTITY")))
        .contains("\nterm=3\nindex=70\nchecksum=");
    assertThat(root().resolve("IDENTITY.tmp")).doesNotExist();
  }

  @Test
  void record_bootstrap_raisesTheFormatTo2() throws IOException {
    try (DataDirectory directory = open()) {
      directory.record(new ClusterId(0x7c0e, false));
      assertThat(Files.readString(root().resolve("IDENTITY")))
          .contains("\noffered=0000000000007c0e");
      directory.record(new ClusterId(0x7c0e, true));
    }
    assertThat(Files.readString(root().resolve("IDENTITY")))
        .isEqualTo(
            Checksums.seal(
                "format=2\ncluster=orders\nmember=node-a\nterm=0\nindex=0\n"
                    + "founding=0000000000007c0e\n"));
    try (DataDirectory directory = open()) {
      assertThat(directory.identity().clusterId()).isEqualTo(new ClusterId(0x7c0e, true));
    }
  }

  /** It may have filled the disk, so that the data could not be opened. */
  @Test
  void open_snapshotIsUnfinished_isRemoved() throws IOException {
    open().close();
    Path snapshots = root().resolve("snapshot");
    Files.writeString(Files.createDirectory(snapshots.resolve("temp")).resolve("1.sst"), "half");
    Files.createDirectory(snapshots.resolve("snapshot_7"));

    try (DataDirectory directory = open()) {
      assertThat(directory.snapshotDirectory()).isDirectoryNotContaining("glob:**temp");
      assertThat(directory.newestSnapshotIndex()).isEqualTo(7);
    }
  }

  /** A crash after a snapshot is complete leaves its predecessor behind. */
  @Test
  void open_snapshotIsSuperseded_isRemoved() throws IOException {
    open().close();
    Path snapshots = root().resolve("snapshot");
    for (String name : List.of("snapshot_9", "snapshot_10", "notes")) {
      Files.writeString(Files.createDirectory(snapshots.resolve(name)).resolve("1.sst"), name);
    }

    open().close();

    assertThat(snapshots.toFile().list()).containsExactlyInAnyOrder("snapshot_10", "notes");
    assertThat(snapshots.resolve("snapshot_10/1.sst")).hasContent("snapshot_10");
  }

  /** A member repairs itself only after this type of exception. */
  @Test
  void open_snapshotDirectoryIsAFile_reportsCorruption() throws IOException {
    open().close();
    Path snapshots = root().resolve("snapshot");
    Files.delete(snapshots);
    Files.createFile(snapshots);

    assertThatThrownBy(this::open)
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("expected a directory, but found a file: " + snapshots);
  }

  /** As when the log is on a separate disk. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void copy_directoryAndLogAreLinks_copiesTheirTargets() throws IOException {
    open().close();
    Path log = Files.move(root().resolve("log"), temp.resolve("disk"));
    Files.writeString(log.resolve("CURRENT"), "MANIFEST-1");
    Files.createSymbolicLink(root().resolve("log"), log);
    Path link = Files.createSymbolicLink(temp.resolve("link"), root());

    try (ClosedDirectory closed = ClosedDirectory.lock(link)) {
      assertThat(closed.copyTo(temp.resolve("copy")).member().name()).isEqualTo("node-a");
    }

    assertThat(temp.resolve("copy/log/CURRENT")).hasContent("MANIFEST-1");
    assertThat(temp.resolve("copy/log")).isDirectory().matches(each -> !Files.isSymbolicLink(each));
  }

  @Test
  void open_heldByThisProcess_isRejectedAndStaysHeld() {
    try (DataDirectory first = open()) {
      assertThatThrownBy(this::open).isInstanceOf(DataDirectoryInUseException.class);
      assertThatThrownBy(this::open).isInstanceOf(DataDirectoryInUseException.class);
      assertThat(first.logDirectory()).isEqualTo(root().resolve("log"));
    }
    open().close();
  }

  @Test
  void open_heldByAnotherProcess_isRejected() throws Exception {
    open().close();
    Process other = holder();
    try {
      assertThat(other.inputReader().readLine()).isEqualTo("held");
      assertThatThrownBy(this::open).isInstanceOf(DataDirectoryInUseException.class);
    } finally {
      other.destroyForcibly().waitFor();
    }
    open().close();
  }

  /** A process loses its lock when any of its class loaders closes the file. */
  @Test
  void open_rejectedToAnotherClassLoader_staysHeldAgainstOtherProcesses() throws Exception {
    try (DataDirectory held = open();
        URLClassLoader application = anotherApplication()) {
      Method main = application.loadClass(Holder.class.getName()).getMethod("main", String[].class);
      main.setAccessible(true);
      assertThatThrownBy(() -> main.invoke(null, (Object) new String[] {root().toString()}))
          .cause()
          .hasToString(new DataDirectoryInUseException(root()).toString());

      Process other = holder();
      try {
        assertThat(other.inputReader().readLine()).isNull();
        assertThat(other.errorReader().lines())
            .anyMatch(line -> line.contains("DataDirectoryInUseException"));
      } finally {
        other.destroyForcibly().waitFor();
      }
      assertThat(held.logDirectory()).exists();
    }
    open().close();
  }

  private static URLClassLoader anotherApplication() throws IOException {
    List<URL> classPath = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private Process holder() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Holder.class.getName(),
            root().toString())
        .start();
  }

  /** Holds a directory until it is killed. */
  static final class Holder {
    public static void main(String[] args) throws IOException {
      try (DataDirectory held = DataDirectory.open(Path.of(args[0]), "orders", MEMBER)) {
        System.out.println("held");
        System.in.read();
        held.logDirectory();
      }
    }
  }

  @Test
  void open_ofAnotherClusterOrMember_isRejectedAndReleasesTheLock() {
    try (DataDirectory directory = open()) {
      directory.record(1, 0);
    }

    assertThatThrownBy(() -> DataDirectory.open(root(), "invoices", MEMBER))
        .isInstanceOfSatisfying(
            DataDirectoryMismatchException.class,
            e -> {
              assertThat(e.expected()).contains("invoices");
              assertThat(e.found()).contains("orders").contains("node-a");
            });
    assertThatThrownBy(() -> DataDirectory.open(root(), "orders", MemberId.of("node-b")))
        .isInstanceOf(DataDirectoryMismatchException.class);
    open().close();
  }

  /** A member with a wrong cluster name is rejected by its peers, and never joins. */
  @Test
  void open_hasNotJoinedACluster_nameCanBeCorrected() {
    DataDirectory.open(root(), "ordres", MEMBER).close();
    assertThat(DirectoryDisk.clusterOf(root())).isEmpty();
    assertThatThrownBy(() -> DataDirectory.open(root(), "orders", MemberId.of("node-b")))
        .isInstanceOf(DataDirectoryMismatchException.class);

    try (DataDirectory directory = open()) {
      directory.record(new ClusterId(0x7c0e, false));
    }
    assertThat(DirectoryDisk.clusterOf(root())).contains("orders");
  }

  @Test
  void recordVersion_raisesTheFormatPermanently() throws IOException {
    try (DataDirectory directory = open()) {
      directory.recordVersion(ClusterVersion.V0_3);
    }
    try (DataDirectory directory = open()) {
      directory.recordVersion(ClusterVersion.V0_2);
      directory.record(new ClusterId(0x7c0e, true));
    }

    assertThat(Files.readString(root().resolve("IDENTITY"))).startsWith("format=3\n");
  }

  @Test
  void open_bitFlipRaisesTheFormatNumber_isDamageAndNotANewerRelease() throws IOException {
    open().close();
    Path identity = root().resolve("IDENTITY");
    Files.writeString(identity, Files.readString(identity).replace("format=1", "format=9"));

    assertThatThrownBy(this::open).isInstanceOf(CorruptionException.class);
  }

  @Test
  void open_ofANewerRelease_isRejected() throws IOException {
    Files.createDirectories(root());
    Files.writeString(root().resolve("IDENTITY"), "format=9\nsomething else\n");

    assertThatThrownBy(this::open)
        .isInstanceOfSatisfying(
            UnsupportedFormatException.class,
            e -> {
              assertThat(e.found()).isEqualTo(9);
              assertThat(e.supported()).isEqualTo(5);
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "garbage",
        "format=1",
        "format=0\ncluster=orders\nmember=node-a\nterm=1\nindex=2\n",
        "format=-1\ncluster=orders\nmember=node-a\nterm=1\nindex=2\n",
        "format=99999999999\ncluster=orders\nmember=node-a\nterm=1\nindex=2\n",
        "format=1\ncluster=\nmember=node-a\nterm=1\nindex=2\n",
        "format=1\nmember=node-a\ncluster=orders\nterm=1\nindex=2\n",
        "format=1\ncluster=orders\nmember=node-a\n",
        "format=1\ncluster=orders\nmember=node-a\nterm=1\nindex=\n",
        "format=1\ncluster=orders\nmember=node-a\nterm=-1\nindex=1\n",
        "format=1\ncluster=orders\nmember=node-a\nterm=1\nindex=2\n",
        "format=1\ncluster=orders\nmember=node-a\nterm=1\nindex=2\nchecksum=crc32c:00000000:57\n"
      })
  void open_identityIsGarbage_isRejected(String content) throws IOException {
    Files.createDirectories(root());
    Files.writeString(root().resolve("IDENTITY"), content);

    assertThatThrownBy(this::open)
        .isInstanceOf(CorruptionException.class)
        .hasMessageEndingWith(root().toString());
  }

  @Test
  void open_identityIsNotText_isRejected() throws IOException {
    Files.createDirectories(root());
    Files.write(root().resolve("IDENTITY"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});

    assertThatThrownBy(this::open)
        .isInstanceOf(CorruptionException.class)
        .hasMessageEndingWith(root().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "meta", "snapshot", "state"})
  void open_dataWithoutIdentity_isRejected(String part) throws IOException {
    Files.createDirectories(root().resolve(part));

    assertThatThrownBy(this::open)
        .isInstanceOf(CorruptionException.class)
        .hasMessageEndingWith(root().toString());
  }

  @Test
  void open_cannotBeCreated_isRejected() throws IOException {
    Files.writeString(temp.resolve("data"), "a file");

    assertThatThrownBy(this::open)
        .isInstanceOfSatisfying(
            InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo("dataDirectory"));
  }

  private static UpgradeNote upgradeOf(DataDirectory directory) {
    return new UpgradeNote(directory.notes(), directory.identity().version());
  }

  @Test
  void open_upgradeFileIsDamaged_restartsTheRollbackWindow() throws IOException {
    try (DataDirectory directory = open()) {
      upgradeOf(directory).save(Duration.ofSeconds(100));
    }
    try (DataDirectory directory = open()) {
      assertThat(upgradeOf(directory).elapsed()).hasSeconds(100);
    }
    Path file = root().resolve("staging/UPGRADE");
    Files.writeString(file, Files.readString(file).replace("=100", "=900"));

    try (DataDirectory directory = open()) {
      assertThat(upgradeOf(directory).elapsed()).isZero();
      assertThat(upgradeOf(directory).isNew()).isFalse();
    }
  }
}
