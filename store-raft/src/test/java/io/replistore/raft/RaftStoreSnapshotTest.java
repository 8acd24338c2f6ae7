package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class RaftStoreSnapshotTest {
  private static final int SNAPSHOT_ENTRIES = 100;

  /** Together they write a snapshot's worth of entries faster than a snapshot can be sent. */
  private static final int WRITERS = 4;

  @TempDir Path root;

  private static TcpCluster newCluster(Path root, int size) {
    return newCluster(root, size, SNAPSHOT_ENTRIES);
  }

  private static TcpCluster newCluster(Path root, int size, int snapshotEntries) {
    return new TcpCluster(
        root, size, o -> o.snapshotEntries(snapshotEntries).requestTimeout(Duration.ofMinutes(1)));
  }

  @Test
  void start_emptyMemberDuringWrites_catchesUp() throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    Queue<Throwable> surprises = new ConcurrentLinkedQueue<>();
    try (TcpCluster cluster = newCluster(root, 3, 2 * SNAPSHOT_ENTRIES)) {
      cluster.bootstrap(List.of("a", "b"));
      ReplicatedStore first = cluster.get("a");
      List<Thread> writers =
          Stream.generate(() -> new Thread(() -> writeUntil(over, first, surprises)))
              .limit(WRITERS)
              .toList();
      writers.forEach(Thread::start);
      try {
        await().until(() -> cluster.all().stream().allMatch(store -> made(store) >= 2));
        ReplicatedStore late = cluster.start("c");
        late.kv().get("k0");
        assertThat(late.metrics().snapshots().installed()).isPositive();
        // It continues from the log and takes its own snapshots.
        await().until(() -> made(late) >= 1);
        cluster.stop("c");
        // Either peer may lead and have truncated its log.
        long made = cluster.all().stream().mapToLong(store -> made(store)).max().orElseThrow();
        await().until(() -> cluster.all().stream().allMatch(store -> made(store) >= made + 3));
        ReplicatedStore back = cluster.start("c");
        back.kv().get("k0");
        assertThat(back.metrics().snapshots().installed()).isPositive();
      } finally {
        over.set(true);
        for (Thread writer : writers) {
          writer.join();
        }
      }
      assertThat(surprises).isEmpty();
      Revision revision = cluster.get("c").kv().get("k0").revision();
      cluster.all().forEach(store -> store.kv().get("k0", o -> o.notOlderThan(revision)));
      assertThat(cluster.all())
          .extracting(store -> store.maintenance().hash(revision).hash())
          .containsOnly(first.maintenance().hash(revision).hash());
      assertDiskSpaceIsReclaimed(cluster);
    }
  }

  private static long made(ReplicatedStore store) {
    return store.metrics().snapshots().made();
  }

  private static void writeUntil(
      AtomicBoolean over, ReplicatedStore store, Queue<Throwable> surprises) {
    try {
      for (int i = 0; !over.get(); i++) {
        store.kv().put("k" + i % 50, Integer.toString(i), o -> o.timeout(Duration.ofMinutes(1)));
      }
    } catch (RuntimeException | Error e) {
      surprises.add(e);
    }
  }

  /** One snapshot, plus the log since the previous one. */
  private static void assertDiskSpaceIsReclaimed(TcpCluster cluster) {
    for (String member : cluster.names()) {
      await().untilAsserted(() -> assertThat(snapshotsOf(cluster, member)).hasSize(1));
      StoreMetrics metrics = cluster.get(member).metrics();
      assertThat(metrics.snapshots().failed()).isZero();
      // Entries are still appended while a snapshot is taken.
      assertThat(metrics.log().entries()).isLessThan(metrics.log().lastIndex());
      assertThat(metrics.log().lastIndex() - metrics.log().entries())
          .as("truncated entries")
          .isLessThanOrEqualTo(metrics.snapshots().lastIndex());
    }
  }

  /** Includes temporary directories. */
  private static List<Path> snapshotsOf(TcpCluster cluster, String member) throws IOException {
    try (Stream<Path> files = Files.list(cluster.directory(member).resolve("snapshot"))) {
      return files.toList();
    }
  }

  @Test
  void open_closedBeforeTheSnapshot_countsExistingLogEntries() {
    try (TcpCluster cluster = newCluster(root, 1)) {
      int entries = SNAPSHOT_ENTRIES * 3 / 4;
      writeSmall(cluster.start("a"), entries);
      cluster.stop("a");
      ReplicatedStore store = cluster.start("a");
      writeSmall(store, entries);
      await().until(() -> made(store) == 1);
    }
  }

  private static void writeSmall(ReplicatedStore store, int count) {
    for (int i = 0; i < count; i++) {
      store.kv().put("small", Integer.toString(i));
    }
  }

  @Test
  void open_snapshotIsModified_isRejected() throws IOException {
    try (TcpCluster cluster = newCluster(root, 1)) {
      ReplicatedStore store = cluster.start("a");
      for (int i = 0; i < 2 * SNAPSHOT_ENTRIES; i++) {
        store.kv().put("k", Integer.toString(i));
      }
      cluster.awaitLogsTruncated();
      cluster.stop("a");
      // Now the snapshot is needed.
      TestFiles.deleteAll(cluster.directory("a").resolve("state"));
      Path file = largestFile(cluster.directory("a").resolve("snapshot"));
      byte[] good = Files.readAllBytes(file);
      byte[] bad = good.clone();
      bad[bad.length / 2] ^= 1;
      Files.write(file, bad);

      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> cluster.start("a")).isInstanceOf(CorruptionException.class);
      }

      Files.write(file, good);
      assertThat(cluster.start("a").kv().get("k").keyValue().version())
          .isEqualTo(2 * SNAPSHOT_ENTRIES);
    }
  }

  private static Path largestFile(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(Files::isRegularFile)
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }
}
