package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.Backup;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.internal.io.ClusterName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSockets
class RaftRecoveryTest {
  @TempDir Path root;
  private TcpCluster cluster;
  private Revision last;

  @BeforeEach
  void open() {
    cluster = TcpCluster.open(root, 3);
    ReplicatedStore store = cluster.get("a");
    for (int i = 0; i < 100; i++) {
      last = store.kv().put("key-" + i, "value-" + i).revision();
    }
    // A put needs only two members, but tests inspect the third.
    cluster.all().forEach(each -> each.kv().get("key-99"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void awaitPut(ReplicatedStore store, String key) {
    await().ignoreExceptions().until(() -> store.kv().put(key, "1").revision().value() > 0);
  }

  private void assertContinues(ReplicatedStore store) {
    awaitPut(store, "new");
    assertThat(store.kv().get("key-99").value()).hasToString("value-99");
    assertThat(store.status().revision().value()).isGreaterThan(1L << 44);
    assertThatThrownBy(() -> store.kv().get("key-99", o -> o.atRevision(last)))
        .isInstanceOf(CompactedException.class);
  }

  /** The member rejects every put, and reports the reason once its peers have responded. */
  private static void assertHasNoLeader(ReplicatedStore store, String because) {
    ThrowingCallable put = () -> store.kv().put("x", "1", o -> o.timeout(Duration.ofSeconds(1)));
    await()
        .until(
            () -> catchThrowableOfType(NoLeaderException.class, put).getMessage(),
            reason -> reason.contains(because));
  }

  private void loseDirectory(String member) throws IOException {
    TestFiles.deleteAll(cluster.directory(member));
  }

  @Test
  void forceNewCluster_majorityIsLost_continuesWithTheSurvivorAndReadmitsTheOthers()
      throws IOException {
    cluster.close();
    loseDirectory("a");
    loseDirectory("b");
    DirectorySummary summary = RaftRecovery.summarize(cluster.directory("c"));
    assertThat(summary.revision()).isEqualTo(last);
    assertThat(summary.members()).hasSize(3);

    Path old = cluster.directory("c");
    Path kept = Files.move(old, root.resolve("c-before"));
    assertThat(RaftRecovery.forceNewCluster(cluster.config("c").build(), kept))
        .usingRecursiveComparison()
        .ignoringFields("findings")
        .isEqualTo(summary);
    assertContinues(cluster.start("c"));

    for (String member : List.of("a", "b")) {
      ReplicatedStore back = cluster.start(member);
      await(member + " votes").until(() -> back.status().role() == Role.FOLLOWER);
    }
    cluster.stop("c");
    awaitPut(cluster.get("a"), "without c");
    assertThat(cluster.get("b").kv().get("key-0").exists()).isTrue();
    try (var files = Files.list(root)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .as("no copy is left")
          .containsExactlyInAnyOrder("a", "b", "c", "c-before");
    }
  }

  @Test
  void forceNewCluster_peersHaveTheData_isRejected() throws IOException {
    cluster.stop("c");
    Path kept = Files.move(cluster.directory("c"), root.resolve("c-before"));

    assertThatThrownBy(() -> RaftRecovery.forceNewCluster(cluster.config("c").build(), kept))
        .isInstanceOf(MajorityAliveException.class)
        .hasMessageContaining("[a, b]");
    assertThat(RaftRecovery.summarize(kept).member()).isEqualTo(MemberId.of("c"));
  }

  /** Its last writes are only in the log. */
  @Test
  void backup_ofClosedMember_includesItsWholeLog() throws IOException {
    cluster.close();

    Path file = root.resolve("backup");
    BackupSummary summary = RaftRecovery.backup(cluster.directory("c"), file, o -> o);

    assertThat(summary.revision()).isEqualTo(last);
    assertThat(summary.keys()).isEqualTo(100);
    assertThat(summary.header().member()).isEqualTo(MemberId.of("c"));
    assertThat(Backup.open(file).verify()).isEqualTo(summary);
    assertThat(RaftRecovery.summarize(cluster.directory("c")).revision()).isEqualTo(last);
  }

  @Test
  void restore_onAllFounders_isANewClusterWithTheData() throws IOException {
    Path backup = root.resolve("backup");
    cluster.get("b").maintenance().backup(backup);
    cluster.close();
    Path oldOfC = Files.move(cluster.directory("c"), root.resolve("c-before"));
    for (String member : List.of("a", "b")) {
      assertThatThrownBy(() -> RaftRecovery.restore(cluster.config(member).build(), backup))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("must be empty");
      loseDirectory(member);
    }

    for (String member : cluster.names()) {
      assertThat(RaftRecovery.restore(cluster.config(member).build(), backup).keys())
          .isEqualTo(100);
      assertThat(ClusterName.find(cluster.config(member).build())).isPresent();
    }
    cluster.startAll();
    assertContinues(cluster.get("a"));

    cluster.stop("c");
    loseDirectory("c");
    Files.move(oldOfC, cluster.directory("c"));
    ReplicatedStore outsider = cluster.start("c");
    assertHasNoLeader(outsider, "different cluster ID");
  }

  private List<String> addresses() {
    return cluster.names().stream().map(cluster::address).toList();
  }

  /**
   * Like pods, which know only themselves and their service name. They may bootstrap only the
   * explicitly restored cluster.
   */
  @Test
  void restore_foundersDiscoverEachOther_readmitsAMemberThatLosesItsDisk() throws IOException {
    Path backup = root.resolve("backup");
    cluster.get("b").maintenance().backup(backup);
    cluster.close();
    cluster =
        new TcpCluster(
            root.resolve("new"),
            3,
            o ->
                o.peers()
                    .initialMembers("a", "b", "c")
                    .discover(this::addresses)
                    .neverBootstraps());
    for (String member : cluster.names()) {
      RaftRecovery.restore(cluster.config(member).build(), backup);
    }
    cluster.startAll();

    assertContinues(cluster.get("a"));
    for (ReplicatedStore each : cluster.all()) {
      await()
          .untilAsserted(() ->
              assertThat(each.cluster().members())
                  .extracting(Member::address)
                  .isEqualTo(addresses()));
    }
    cluster.stop("c");
    loseDirectory("c");
    ReplicatedStore back = cluster.start("c");
    await("c votes").until(() -> back.status().role() == Role.FOLLOWER);
  }

  @Test
  void restore_onSomeFoundersOnly_doesNotJoinTheRest() throws IOException {
    Path backup = root.resolve("backup");
    cluster.get("b").maintenance().backup(backup);
    cluster.close();
    for (String member : cluster.names()) {
      loseDirectory(member);
    }
    RaftRecovery.restore(cluster.config("a").build(), backup);
    DirectorySummary restored = RaftRecovery.summarize(cluster.directory("a"));
    assertThat(restored.members()).as("it was never open").hasSize(3);
    assertThat(restored.revision().value()).isGreaterThan(last.value());

    cluster.names().forEach(cluster::start);
    assertHasNoLeader(cluster.get("a"), "backup");
  }

  /**
   * The member has all data, but members that join later would get only the writes after the
   * backup.
   */
  @Test
  void restore_snapshotIndexIsDamagedLater_failsToOpen() throws IOException {
    Path backup = root.resolve("backup");
    cluster.get("b").maintenance().backup(backup);
    cluster.close();
    cluster = new TcpCluster(root.resolve("new"), 1, o -> o.neverBootstraps());
    RaftRecovery.restore(cluster.config("a").build(), backup);
    Path index = cluster.directory("a").resolve("snapshot/snapshot_1/__raft_snapshot_meta");
    byte[] content = Files.readAllBytes(index);

    Files.write(index, Arrays.copyOf(content, 3));
    assertThatThrownBy(() -> cluster.start("a"))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("snapshot metadata");

    Files.write(index, content);
    assertContinues(cluster.start("a"));
  }

  @Test
  void restore_fails_directoryDoesNotOpenAndCanBeRestoredAgain() throws IOException {
    Path backup = root.resolve("backup");
    cluster.get("b").maintenance().backup(backup);
    cluster.close();
    loseDirectory("a");
    byte[] content = Files.readAllBytes(backup);
    Path damaged = Files.write(root.resolve("damaged"), Arrays.copyOf(content, 900));

    RaftStoreConfig config = cluster.config("a").build();
    assertThatThrownBy(() -> RaftRecovery.restore(config, damaged))
        .isInstanceOf(InvalidBackupException.class);
    assertThatThrownBy(() -> RaftStore.open(config))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("repeat it");
    assertThat(RaftRecovery.restore(config, backup).keys()).isEqualTo(100);
  }
}
