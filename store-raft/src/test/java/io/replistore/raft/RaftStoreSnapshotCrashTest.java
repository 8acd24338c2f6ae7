package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.internal.DyingMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kills processes while a snapshot is saved, sent or loaded. */
class RaftStoreSnapshotCrashTest {
  private static final int SNAPSHOT_ENTRIES = 40;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final List<String> LOADING_STEPS = List.of("VERIFY", "RESTORE", "RESTORED");

  /** The steps that have tests of their own. */
  private static final String SAVING_SAMPLE = "LISTED";

  private static final String LOADING_SAMPLE = "RESTORED";

  @TempDir Path root;

  static Stream<String> savingSteps() {
    return DyingMember.steps().stream()
        .filter(step -> !LOADING_STEPS.contains(step) && !step.equals(SAVING_SAMPLE));
  }

  static Stream<String> loadingSteps() {
    return Stream.concat(Stream.of(DyingProcess.TRANSFER), LOADING_STEPS.stream())
        .filter(step -> !step.equals(LOADING_SAMPLE));
  }

  private void runUntilItDies(RaftStoreConfig config, String step) throws Exception {
    Path notes = root.resolve("notes");
    Process process = DyingProcess.start(config, step, notes);
    try {
      process.waitFor();
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(DyingProcess.output(notes)).contains(DyingMember.HALT_MESSAGE + step);
  }

  @Test
  @NeedsProcesses
  void open_killedWhileSavingASnapshot_keepsAcknowledgedWrites() throws Exception {
    open_killedAtAnyStepOfSavingASnapshot_keepsAcknowledgedWrites(SAVING_SAMPLE);
  }

  @ParameterizedTest
  @MethodSource("savingSteps")
  @NeedsProcesses
  void open_killedAtAnyStepOfSavingASnapshot_keepsAcknowledgedWrites(String step) throws Exception {
    try (TcpCluster cluster =
        new TcpCluster(root, 1, o -> o.snapshotEntries(SNAPSHOT_ENTRIES).requestTimeout(TIMEOUT))) {
      runUntilItDies(cluster.config("a").build(), step);
      int acknowledged = DyingProcess.acknowledged(root.resolve("notes"));
      assertThat(acknowledged).isPositive();

      ReplicatedStore store = cluster.start("a");
      int found = Integer.parseInt(store.kv().get("k").utf8());
      assertThat(found).isBetween(acknowledged, acknowledged + 1);
      assertThat(store.kv().get("k").keyValue().version()).isEqualTo(found);

      // Snapshots continue, and the incomplete one is removed.
      for (int i = 0; i < SNAPSHOT_ENTRIES + 1; i++) {
        store.kv().put("k", Integer.toString(found + 1 + i));
      }
      await().until(() -> store.metrics().snapshots().made() > 0);
      await().untilAsserted(() -> assertThat(filesIn(cluster, "a")).hasSize(1));
    }
  }

  @Test
  @NeedsProcesses
  void open_killedWhileReceivingASnapshot_catchesUp() throws Exception {
    open_killedAtAnyStepOfReceivingASnapshot_catchesUp(LOADING_SAMPLE);
  }

  @ParameterizedTest
  @MethodSource("loadingSteps")
  @NeedsProcesses
  void open_killedAtAnyStepOfReceivingASnapshot_catchesUp(String step) throws Exception {
    TcpCluster cluster =
        new TcpCluster(root, 3, o -> o.snapshotEntries(SNAPSHOT_ENTRIES).requestTimeout(TIMEOUT));
    try (cluster) {
      cluster.bootstrap(List.of("a", "b"));
      write(cluster.any(), 3 * SNAPSHOT_ENTRIES);
      cluster.awaitLogsTruncated();

      runUntilItDies(cluster.config("c").build(), step);
      write(cluster.any(), SNAPSHOT_ENTRIES);
      ReplicatedStore back = cluster.start("c");

      assertThat(back.kv().get("k").utf8()).isEqualTo(Integer.toString(SNAPSHOT_ENTRIES));
      Revision revision = back.status().revision();
      assertThat(cluster.all())
          .extracting(store -> store.maintenance().hash(revision).hash())
          .containsOnly(back.maintenance().hash(revision).hash());
      // The installed snapshot is deleted once there is a newer one.
      write(cluster.any(), SNAPSHOT_ENTRIES);
      await().until(() -> back.metrics().snapshots().made() > 0);
      await().untilAsserted(() -> assertThat(filesIn(cluster, "c")).hasSize(1));
    }
  }

  private static void write(ReplicatedStore store, int count) {
    for (int i = 1; i <= count; i++) {
      store.kv().put("k", Integer.toString(i));
    }
  }

  private static List<Path> filesIn(TcpCluster cluster, String member) throws IOException {
    try (Stream<Path> files = Files.list(cluster.directory(member).resolve("snapshot"))) {
      return files.toList();
    }
  }
}
