package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class RestoredClusterTest {
  @TempDir Path root;
  private Path backup;

  @BeforeEach
  void backUp() {
    backup = root.resolve("backup");
    try (TcpCluster old = TcpCluster.open(root.resolve("old"), 1)) {
      old.get("a").kv().put("kept", "1");
      old.get("a").maintenance().backup(backup);
    }
  }

  private TcpCluster cluster(String name, int size) {
    return new TcpCluster(root.resolve(name), size, RaftStoreConfig.Builder::neverBootstraps);
  }

  private static Header put(ReplicatedStore store) {
    return await().ignoreExceptions().until(() -> store.kv().put("k", "v").header(), any -> true);
  }

  private static void awaitClockBeyond(long seconds) {
    await().until(() -> Instant.now().getEpochSecond() > seconds);
  }

  private static long revisionAt(long epochSecond) {
    long since2025 = epochSecond - Instant.parse("2025-01-01T00:00:00Z").getEpochSecond();
    return (1L << 44) + since2025 * 100_000;
  }

  private Header restoreAndPut(String name) {
    try (TcpCluster cluster = cluster(name, 1)) {
      RaftRecovery.restore(cluster.config("a").build(), backup);
      return put(cluster.start("a"));
    }
  }

  @Test
  void restore_sameBackupAgain_continuesAboveTheRevisionAndTermOfTheFirst() {
    Header first = restoreAndPut("first");
    awaitClockBeyond(first.term().value());

    Header second = restoreAndPut("second");

    assertThat(second.revision().value())
        .isBetween(first.revision().value() + 1, 99_999_999_999_999L);
    assertThat(second.term()).isGreaterThan(first.term());
  }

  @Test
  void restore_clusterHasBootstrappedEmpty_replacesIt() {
    try (TcpCluster cluster = TcpCluster.open(root.resolve("new"), 3)) {
      cluster.all().forEach(store -> store.kv().get("kept"));
      assertThatThrownBy(() -> RaftRecovery.restore(cluster.config("a").build(), backup))
          .isInstanceOf(DataDirectoryInUseException.class);
      cluster.close();

      cluster.names().forEach(name -> RaftRecovery.restore(cluster.config(name).build(), backup));

      cluster.startAll();
      cluster.all().forEach(store -> assertThat(store.kv().get("kept").utf8()).isEqualTo("1"));
    }
  }

  @Test
  void restore_onlyTheLogHasAKeyThatWasDeletedAgain_isRejected() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root.resolve("new"), 1)) {
      Path state = cluster.directory("a").resolve("state");
      cluster.any().kv().get("k");
      cluster.close();
      TestFiles.copyAll(state, root.resolve("empty-state"));
      cluster.start("a").kv().put("k", "v");
      cluster.any().kv().delete("k");
      // As after a crash: the state has not been flushed since the writes.
      Path crashed = Files.createDirectory(root.resolve("crashed"));
      for (String part : List.of("log", "meta", "snapshot")) {
        TestFiles.copyAll(cluster.directory("a").resolve(part), crashed.resolve(part));
      }
      Files.copy(cluster.directory("a").resolve("IDENTITY"), crashed.resolve("IDENTITY"));
      Files.move(root.resolve("empty-state"), crashed.resolve("state"));
      RaftStoreConfig config = cluster.config("a").dataDirectory(crashed).build();

      assertThatThrownBy(() -> RaftRecovery.restore(config, backup))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll("must be empty", "revision 3");
      assertThat(RaftRecovery.summarize(crashed).revision()).isEqualTo(Revision.of(3));
    }
  }

  @Test
  void restore_logOfAnEmptyClusterIsDamaged_isRejected() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root.resolve("new"), 1)) {
      cluster.any().kv().get("k");
      cluster.close();
      Files.writeString(cluster.directory("a").resolve("log/CURRENT"), "damaged");

      assertThatThrownBy(() -> RaftRecovery.restore(cluster.config("a").build(), backup))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll("must be empty", "damaged");
    }
  }

  @Test
  void restore_membersAtDifferentTimes_agreeOnTheRevisionWithoutAWrite() {
    try (TcpCluster cluster = cluster("new", 3)) {
      long began = Instant.now().getEpochSecond();
      for (String member : List.of("a", "b")) {
        RaftRecovery.restore(cluster.config(member).build(), backup);
        awaitClockBeyond(Instant.now().getEpochSecond());
      }
      ReplicatedStore a = cluster.start("a");
      List<WatchSignal> current = new CopyOnWriteArrayList<>();
      List<WatchSignal> resumed = new CopyOnWriteArrayList<>();
      Revision ofAnEarlierRestore = Revision.of(revisionAt(began - 60));
      a.watch().watch(KeyRange.all(), o -> o, current::add);
      a.watch().watch(KeyRange.all(), o -> o.from(ofAnEarlierRestore), resumed::add);
      cluster.start("b");
      await().until(() -> a.status().revision().value() > revisionAt(began));
      Revision written = put(a).revision();

      RaftRecovery.restore(cluster.config("c").build(), backup);
      cluster.start("c");

      for (ReplicatedStore each : cluster.all()) {
        await().ignoreExceptions().until(() -> each.kv().get("k").exists());
        assertThat(each.status().revision()).isEqualTo(written);
      }
      await().until(() -> !current.isEmpty() && !resumed.isEmpty());
      assertThat(current).doesNotHaveAnyElementsOfTypes(WatchSignal.Compacted.class);
      assertThat(resumed).hasOnlyElementsOfType(WatchSignal.Compacted.class);
    }
  }

  @Test
  void open_restoredWithOnlyItselfAsPeer_isRejected() {
    try (TcpCluster cluster = cluster("new", 3)) {
      RaftRecovery.restore(cluster.config("a").peers("a=" + cluster.address("a")).build(), backup);

      assertThatThrownBy(() -> cluster.start("a"))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll("[a, b, c]", "restored for, [a]");
    }
  }

  @Test
  void restore_directoryWasOpenedButHoldsNothing_isAccepted() {
    try (TcpCluster cluster = cluster("new", 1)) {
      cluster.start("a");
      cluster.stop("a");

      RaftRecovery.restore(cluster.config("a").build(), backup);

      put(cluster.start("a"));
      assertThat(cluster.get("a").kv().get("kept").exists()).isTrue();
    }
  }
}
