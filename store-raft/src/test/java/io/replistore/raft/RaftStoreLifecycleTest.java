package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The resources that a store acquires and releases. */
@NeedsSockets
class RaftStoreLifecycleTest {
  /**
   * JVM-wide daemon threads of jraft: bounded pools and one timer. Their number does not grow with
   * the number of stores.
   */
  private static final String SHARED_THREADS =
      "(JRaft-Group-Default-Executor|JRaft-Internal-Closure-Executor|Append-Entries-Thread-Send"
          + "|read-index.timeout.scanner|replistore-raft-closure|replistore-raft-shared"
          + "|process reaper|Common-Cleaner"
          + "|ForkJoinPool|Attach Listener).*";

  @TempDir Path root;

  @Test
  void close_leavesNoThreadAndNoLock() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root.resolve("warm"), 3)) {
      cluster.any().kv().put("k", "v");
    }
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    for (int i = 0; i < 3; i++) {
      try (TcpCluster cluster = TcpCluster.open(root.resolve("n" + i), 3)) {
        cluster.any().kv().put("k", "v");
        cluster.all().forEach(store -> store.kv().get("k"));
      }
    }

    await().untilAsserted(() -> assertThat(leftSince(before)).isEmpty());
    assertUnlocked(root.resolve("n0/a/LOCK"));
    assertUnlocked(root.resolve("n0/a/log/LOCK"));
    assertUnlocked(root.resolve("n0/a/state/LOCK"));
  }

  private static Set<String> leftSince(Set<Thread> before) {
    Set<String> names = new TreeSet<>();
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread) && thread.isAlive())
        .filter(thread -> !thread.getName().startsWith("awaitility"))
        .filter(thread -> !thread.isDaemon() || !thread.getName().matches(SHARED_THREADS))
        .forEach(thread -> names.add(thread.getName()));
    return names;
  }

  private static void assertUnlocked(Path file) throws IOException {
    if (Files.exists(file)) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
          FileLock lock = channel.tryLock()) {
        assertThat(lock).as("%s", file).isNotNull();
      }
    }
  }

  @Test
  void open_directoryInUse_isRejectedAndTheFirstStoreContinues() {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      assertThatThrownBy(() -> RaftStore.open(cluster.config("a").build()))
          .isInstanceOf(DataDirectoryInUseException.class);
      cluster.any().kv().put("k", "v");
    }
  }

  @Test
  void open_directoryOfAnotherMember_isRejected() {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      cluster.stop("a");
      assertThatThrownBy(() -> RaftStore.open(cluster.config("a").clusterName("other").build()))
          .isInstanceOf(DataDirectoryMismatchException.class);
      cluster.start("a").kv().put("k", "v");
    }
  }

  @Test
  void open_addressInUse_isRejectedAndReleasesResources() throws IOException {
    TcpCluster cluster = new TcpCluster(root, 1, o -> o);
    int port = Integer.parseInt(cluster.address("a").split(":")[1]);
    try (cluster) {
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(taken.isBound()).isTrue();
        assertThatThrownBy(() -> cluster.start("a"))
            .isInstanceOfSatisfying(
                AddressInUseException.class,
                e -> assertThat(e.address()).isEqualTo(cluster.address("a")));
      }
      await().untilAsserted(() -> assertThat(leftSince(before)).isEmpty());
      cluster.start("a").kv().put("k", "v");
    }
  }

  @Test
  void open_addressOfAnotherMachine_isRejectedAndReleasesResources() {
    TcpCluster cluster =
        new TcpCluster(root, 1, o -> o.bindHost("192.0.2.1").allowPlaintextOutsideLoopback());
    try (cluster) {
      assertThatThrownBy(() -> cluster.start("a"))
          .isInstanceOfSatisfying(
              InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo("bindHost"));
      assertThatThrownBy(() -> cluster.start("a")).isInstanceOf(InvalidConfigException.class);
    }
  }

  @Test
  void close_fromACallback_returns() throws IOException {
    TcpCluster cluster = TcpCluster.open(root, 1);
    ReplicatedStore store = cluster.get("a");
    CompletableFuture<Void> closed =
        store
            .async()
            .kv()
            .put(Bytes.utf8("k"), Bytes.utf8("v"), o -> o)
            .thenAccept(result -> store.close());

    closed.join();
    cluster.close();
    assertUnlocked(cluster.directory("a").resolve("LOCK"));
  }

  @Test
  void close_byAnInterruptedThread_persistsEverything() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      cluster.any().kv().put("k", "v");
      Thread.currentThread().interrupt();
      cluster.stop("a");

      assertThat(Thread.interrupted()).isTrue();
      assertThat(cluster.directory("a").resolve("IDENTITY")).content().doesNotContain("index=0");
    }
  }

  @Test
  void open_logIsCorrupt_throwsAndReleasesResources() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      cluster.any().kv().put("k", "v");
      cluster.stop("a");
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      Path current = cluster.directory("a").resolve("log/CURRENT");
      String good = Files.readString(current);
      Files.writeString(current, "garbage");

      assertThatThrownBy(() -> cluster.start("a"))
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining(cluster.directory("a").toString());
      await().untilAsserted(() -> assertThat(leftSince(before)).isEmpty());

      Files.writeString(current, good);
      assertThat(cluster.start("a").kv().get("k").utf8()).isEqualTo("v");
    }
  }

  @Test
  void open_snapshotOfATruncatedLogIsMissing_reportsCorruption() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1, o -> o.snapshotEntries(10))) {
      while (cluster.any().metrics().snapshots().made() < 4) {
        cluster.any().kv().put("k", "v");
      }
      cluster.stop("a");
      Path snapshots = cluster.directory("a").resolve("snapshot");
      TestFiles.deleteAll(snapshots);
      Files.createDirectories(snapshots);

      assertThatThrownBy(() -> cluster.start("a"))
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining("newest snapshot ends at index 0");
    }
  }

  @Test
  void open_termIsCorrupt_throwsAndReleasesResources() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      cluster.any().kv().put("k", "v");
      cluster.stop("a");
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      Path meta = cluster.directory("a").resolve("meta").resolve("vote");
      byte[] good = Files.readAllBytes(meta);
      Files.write(meta, new byte[] {0, 0, 0, 9, 1});

      assertThatThrownBy(() -> cluster.start("a"))
          .isInstanceOf(CorruptionException.class)
          .hasMessageContaining(cluster.directory("a").toString());
      await().untilAsserted(() -> assertThat(leftSince(before)).isEmpty());

      Files.write(meta, good);
      assertThat(cluster.start("a").kv().get("k").utf8()).isEqualTo("v");
    }
  }

  @Test
  void open_snapshotIsCorrupt_isDetectedBeforeLoading() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1, o -> o.snapshotEntries(10))) {
      for (int i = 0; i < 30; i++) {
        cluster.any().kv().put("k" + i, "v");
      }
      await().until(() -> cluster.any().metrics().snapshots().made() > 0);
      cluster.stop("a");
      for (Path file : filesBelow(cluster.directory("a").resolve("snapshot"), ".sst")) {
        damage(file);
      }
      Path state = cluster.directory("a").resolve("state");
      Path aside = root.resolve("aside");
      Files.move(state, aside);

      assertThatThrownBy(() -> cluster.start("a")).isInstanceOf(CorruptionException.class);

      // With its data, this member does not need the snapshot.
      TestFiles.deleteAll(state);
      Files.move(aside, state);
      assertThat(cluster.start("a").kv().get("k29").exists()).isTrue();
    }
  }

  /** Changes one byte without affecting other hard links to the file. */
  private static void damage(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.delete(file);
    Files.write(file, bytes);
  }

  private static Set<Path> filesBelow(Path directory, String ending) throws IOException {
    if (!Files.exists(directory)) {
      return Set.of();
    }
    try (Stream<Path> walk = Files.walk(directory)) {
      return new TreeSet<>(
          walk.filter(Files::isRegularFile)
              .filter(file -> file.getFileName().toString().endsWith(ending))
              .toList());
    }
  }

  @Test
  void open_stateIsMissing_isRebuiltFromSnapshotAndLog() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1, o -> o.snapshotEntries(10))) {
      for (int i = 0; i < 25; i++) {
        cluster.any().kv().put("k", Integer.toString(i));
      }
      Path snapshots = cluster.directory("a").resolve("snapshot");
      await()
          .ignoreExceptionsInstanceOf(UncheckedIOException.class) // a file was deleted concurrently
          .until(() -> !filesBelow(snapshots, ".sst").isEmpty());
      cluster.stop("a");
      TestFiles.deleteAll(cluster.directory("a").resolve("state"));

      ReplicatedStore store = cluster.start("a");
      assertThat(store.kv().get("k").utf8()).isEqualTo("24");
      assertThat(store.kv().get("k").keyValue().version()).isEqualTo(25);
    }
  }
}
