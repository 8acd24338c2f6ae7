package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.core.BackupFolder;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class RestoreFromTest {
  private final List<Integer> ports = TcpCluster.freePorts(3);
  private final List<ReplicatedStore> open = new ArrayList<>();
  private int generation;
  private Path backups;

  @TempDir Path root;

  @BeforeEach
  void createTarget() throws IOException {
    backups = Files.createDirectory(root.resolve("backups"));
  }

  @AfterEach
  void close() {
    open.forEach(ReplicatedStore::close);
    open.clear();
  }

  private void loseEverything() {
    close();
    generation++;
  }

  private ReplicatedStore start(int number, UnaryOperator<RaftStoreConfig.Builder> options) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("n" + number, "127.0.0.1:" + ports.get(number))
            .dataDirectory(directory(number));
    ReplicatedStore store = RaftStore.open(options.apply(config).build());
    open.add(store);
    return store;
  }

  private Path directory(int number) {
    return root.resolve(generation + "-n" + number);
  }

  private ReplicatedStore startOf(int size, int number, Path target) {
    String[] peers =
        IntStream.range(0, size)
            .mapToObj(i -> "n" + i + "=127.0.0.1:" + ports.get(i))
            .toArray(String[]::new);
    return start(number, config -> config.peers(peers).restoreFrom(new BackupFolder(target)));
  }

  private List<ReplicatedStore> startAll(int size) {
    return IntStream.range(0, size).mapToObj(number -> startOf(size, number, backups)).toList();
  }

  private void backUp(ReplicatedStore store, String value) {
    await().ignoreExceptions().until(() -> store.kv().put("key", value) != null);
    // Also waits until the cluster has its ID.
    await().ignoreExceptions().until(() -> store.cluster().membership().resumeAutopilot() != null);
    BackupFolder target = new BackupFolder(backups);
    List<ScheduledBackups> schedules =
        open.stream()
            .map(ReplicatedStore::maintenance)
            .map(member -> member.scheduleBackups(target, o -> o.every(Duration.ofSeconds(1))))
            .toList();
    await().until(() -> schedules.stream().anyMatch(one -> one.status().made() > 0));
    schedules.forEach(ScheduledBackups::close);
  }

  private void backUpAndLoseACluster(String value) {
    backUp(start(0, config -> config), value);
    loseEverything();
  }

  private static String read(ReplicatedStore store) {
    return await()
        .ignoreExceptions()
        .until(() -> store.kv().get("key"), result -> true)
        .find()
        .map(entry -> entry.valueUtf8())
        .orElse("nothing");
  }

  private static void assertWaits(ReplicatedStore store, String reason) {
    await()
        .untilAsserted(() -> assertThat(store.cluster().localHealth().reason()).contains(reason));
    assertThat(store.cluster().isReady()).isFalse();
  }

  @Test
  void totalLoss_allMembersStartFromTheBackup_andKeepLaterWritesAcrossARestart() {
    backUpAndLoseACluster("saved");

    List<ReplicatedStore> restored = startAll(3);
    assertThat(restored).allSatisfy(store -> assertThat(read(store)).isEqualTo("saved"));
    assertThat(directory(0).resolve("staging")).isDirectoryNotContaining(Files::isDirectory);
    await().ignoreExceptions().until(() -> restored.get(0).kv().put("key", "later") != null);
    close();

    assertThat(startAll(3)).allSatisfy(store -> assertThat(read(store)).isEqualTo("later"));
  }

  @Test
  void totalLoss_membersAdvanceSequencesAlike() {
    ReplicatedStore old = start(0, config -> config);
    old.coordination().sequence("ids").reserve(7);
    backUp(old, "saved");
    loseEverything();

    List<ReplicatedStore> restored = startAll(2);

    restored.forEach(RestoreFromTest::read);
    assertThat(restored.get(0).coordination().sequence("ids").next()).isEqualTo(100_000_008);
    Revision now = restored.get(1).kv().get("key").revision();
    assertThat(restored.get(1).maintenance().hash(now).hash())
        .isEqualTo(restored.get(0).maintenance().hash(now).hash());
  }

  @Test
  void secondTotalLoss_restoresTheDescendant() {
    backUpAndLoseACluster("first");
    List<ReplicatedStore> restored = startAll(2);
    assertThat(read(restored.get(0))).isEqualTo("first");
    backUp(restored.get(0), "second");
    loseEverything();

    assertThat(read(startAll(2).get(0))).isEqualTo("second");
  }

  @Test
  void unrelatedClusterIds_waits() {
    backUpAndLoseACluster("one");
    backUpAndLoseACluster("other");

    startAll(2).forEach(store -> assertWaits(store, "several cluster IDs"));
  }

  @Test
  void differentTargets_allWait() throws IOException {
    backUpAndLoseACluster("saved");

    ReplicatedStore first = startOf(2, 0, backups);
    ReplicatedStore second = startOf(2, 1, Files.createDirectory(root.resolve("empty")));

    assertWaits(first, "a different backup or none");
    assertWaits(second, "no backup to start from");
  }

  @Test
  void missingTarget_waitsUntilItExists_thenBootstrapsEmpty() throws IOException {
    Files.delete(backups);
    List<ReplicatedStore> all = startAll(2);
    all.forEach(store -> assertWaits(store, "must be an existing directory"));

    Files.createDirectory(backups);

    assertThat(read(all.get(0))).isEqualTo("nothing");
  }

  @Test
  void newestFileIsDamaged_waitsInsteadOfLosingMore() throws IOException {
    backUpAndLoseACluster("saved");
    Files.writeString(backups.resolve("orders-29990101T000000.000Z.backup"), "damaged");

    startAll(2).forEach(store -> assertWaits(store, "orders-29990101"));
  }
}
