package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.BackupFolder;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.raft.upgrade.StoredCopy;
import io.replistore.simulator.Simulated;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value is changed on disk, with valid checksums, while its member is closed. */
@Simulated(seeds = 1)
@NeedsProcesses
class CorruptionCheckTest {
  @TempDir Path root;
  private Duration interval = Duration.ofMillis(100);
  private int snapshotEntries = 1_000;
  private TcpCluster cluster;

  @BeforeEach
  void open() {
    open(3);
  }

  private void open(int voters) {
    cluster =
        TcpCluster.open(
            root,
            voters,
            o -> o.corruptionCheckInterval(interval).snapshotEntries(snapshotEntries));
    cluster.any().kv().put("price", "1000");
    cluster.all().forEach(store -> store.kv().get("price"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void changeLastDigit(String member, char digit) {
    Path state = root.resolve(member).resolve("state");
    try (OrderedStorage storage = RocksDbStorage.open(state, RocksDbOptions.DEFAULT);
        StorageBatch batch = storage.newBatch()) {
      byte[] key = LatestCodec.key(Bytes.utf8("price"));
      byte[] entry = storage.get(Table.INDEX, key);
      entry[entry.length - 1] = (byte) digit;
      batch.put(Table.INDEX, key, entry);
      storage.commit(batch);
      storage.flush();
    }
  }

  private static void awaitStopped(ReplicatedStore store) {
    await().until(() -> store.status().failure().isPresent());
    assertThat(store.status().failure().orElseThrow())
        .isInstanceOf(CorruptionException.class)
        .hasMessageContainingAll("differs", "at revision", "hashes: [", "aside");
  }

  private void assertOthersUntouched(String damaged) {
    for (String member : cluster.names()) {
      if (!member.equals(damaged)) {
        assertThat(cluster.get(member).kv().get("price").utf8()).isEqualTo("1000");
        assertThat(cluster.get(member).status().alarms()).doesNotContain(Alarm.CORRUPT);
      }
    }
  }

  @Test
  void followerDiffers_underWritesAndCompactions_onlyItStops() {
    String damaged = cluster.follower();
    ReplicatedStore leader = cluster.get(cluster.leader());
    cluster.stop(damaged);
    changeLastDigit(damaged, '1');
    ReplicatedStore back = cluster.start(damaged);

    await()
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          leader.kv().compact(leader.kv().put("tick", "x").revision());
          return back.status().failure().isPresent();
        });

    awaitStopped(back);
    assertOthersUntouched(damaged);
  }

  @Test
  void clusterHasBootstrappedWithoutOneMember_isChecked() throws IOException {
    cluster.close();
    DurableFiles.deleteTree(root);
    cluster = new TcpCluster(root, 3, o -> o.corruptionCheckInterval(interval));
    cluster.bootstrap(List.of("a", "b"));
    cluster.any().kv().put("price", "1000");
    // The first put can precede the entry that stores the cluster ID and the format.
    await().until(() -> hasStoredClusterId(cluster.get("b")));
    cluster.get("b").kv().get("price");
    cluster.stop("b");
    assertThat(StoredCopy.in(cluster.directory("b")).version()).isEqualTo(ClusterVersion.CURRENT);
    changeLastDigit("b", '1');
    cluster.start("b");

    await().until(() -> cluster.get("a").status().alarms().contains(Alarm.CORRUPT));
  }

  private static boolean hasStoredClusterId(ReplicatedStore member) {
    var backup = member.maintenance().backup(OutputStream.nullOutputStream(), o -> o);
    return backup.summary().header().clusterId().isPresent();
  }

  @Test
  void learnerDiffers_onlyItStops() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName(cluster.config("a").build().clusterName())
            .self("d", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
            .join("a=" + cluster.address("a"))
            .requestTimeout(Duration.ofMinutes(1))
            .corruptionCheckInterval(interval)
            .selfRepair(false)
            .dataDirectory(root.resolve("d"))
            .build();
    try (ReplicatedStore learner = RaftStore.open(config)) {
      cluster.any().cluster().membership().addLearner(config.self(), config.selfAddress());
      learner.cluster().awaitReady(Duration.ofMinutes(1));
      assertThat(learner.kv().get("price").utf8()).isEqualTo("1000");
    }
    changeLastDigit("d", '1');

    try (ReplicatedStore learner = RaftStore.open(config)) {
      awaitStopped(learner);
      assertOthersUntouched("d");
    }
  }

  @Test
  void leaderDiffers_backupIsDue_stopsWithoutWritingIt() throws IOException {
    interval = Duration.ofDays(1);
    String damaged = "a";
    cluster.close();
    changeLastDigit(damaged, '1');
    cluster.startAll();
    ReplicatedStore leader = cluster.get(damaged);
    cluster.get(cluster.leader()).cluster().transferLeadership(MemberId.of(damaged));
    await().until(() -> leader.status().isLeader());

    BackupFolder folder = new BackupFolder(root.resolve("backups"));
    leader.maintenance().scheduleBackups(folder, o -> o);

    awaitStopped(leader);
    assertOthersUntouched(damaged);
    assertThat(folder.list()).isEmpty();
  }

  @Test
  void noMajority_alarmsAndBlocksBackups_untilTheThirdVoterDecides() throws IOException {
    cluster.close();
    changeLastDigit("b", '1');
    cluster.start("a");
    cluster.start("b");

    for (ReplicatedStore store : cluster.all()) {
      await().until(() -> store.status().alarms().contains(Alarm.CORRUPT));
      assertThat(store.cluster().localHealth().healthy()).isFalse();
      assertThat(store.kv().put("still", "serving")).isNotNull();
    }
    BackupFolder folder = new BackupFolder(root.resolve("backups"));
    try (ScheduledBackups backups =
        cluster.get(cluster.leader()).maintenance().scheduleBackups(folder, o -> o)) {
      await().until(() -> backups.status().lastFailure().orElse("").contains("CORRUPT"));
      assertThat(folder.list()).isEmpty();
    }

    cluster.start("c");
    awaitStopped(cluster.get("b"));
    await().until(() -> cluster.get("a").status().alarms().isEmpty());
    assertOthersUntouched("b");
  }

  @Test
  void copyOfTheWrongLeader_outvotesNoMember_acrossRestartsAndFailovers() throws IOException {
    disputeWithCopies(List.of("a", "b"), List.of("c"));
    assertDisputeLasts("b");
    assertThat(cluster.get("b").cluster().localHealth().reason())
        .contains("[c] may be unverified copies", "replistore diff");

    cluster.close();
    cluster.startAll();
    lead("c");
    assertDisputeLasts("b");

    cluster.stop("b");
    cluster.stop("a");
    cluster.start("a");
    assertDisputeLasts();
  }

  @Test
  void copyOfACopy_amongFiveVoters_outvotesNoMember() throws IOException {
    cluster.close();
    for (String member : cluster.names()) {
      DurableFiles.deleteTree(cluster.directory(member));
    }
    open(5);
    disputeWithCopies(List.of("a", "b", "c"), List.of("d", "e"));

    assertDisputeLasts("b", "c");
  }

  @Test
  void dispute_endsWhenTheOperatorEmptiesTheWrongMembers() throws IOException {
    disputeWithCopies(List.of("a", "b"), List.of("c"));

    lead("b");
    rejoinEmpty("a");
    lead("b");
    rejoinEmpty("c");

    await().until(() -> cluster.get("b").cluster().health().isHealthy());
    assertOthersUntouched("");
  }

  @Test
  void snapshotReplacesDisputedData_keepsItReadable() throws IOException {
    disputeWithCopies(List.of("a", "b"), List.of("c"));
    Revision revision = cluster.get("b").kv().get("price").header().revision();
    cluster.stop("b");
    truncateLog();

    ReplicatedStore back = cluster.start("b");

    await().until(() -> back.status().alarms().contains(Alarm.DATA_SET_ASIDE));
    Path kept = cluster.directory("b").resolve("kept/1-revision-" + revision.value());
    assertThat(RaftRecovery.summarize(kept).revision()).isEqualTo(revision);
  }

  @Test
  void verifiedCopies_outvoteAMember_whichKeepsItsDataUntilItIsRemoved() throws IOException {
    snapshotEntries = 10;
    cluster.close();
    cluster.startAll();
    lead("a");
    truncateLog();
    rejoinEmpty("b");
    rejoinEmpty("c");
    await()
        .until(() ->
            Files.exists(root.resolve("b/meta/WITNESS"))
                && Files.exists(root.resolve("c/meta/WITNESS")));
    Revision revision = cluster.get("a").kv().get("price").header().revision();
    cluster.stop("a");
    changeLastDigit("a", '1');

    try (ReplicatedStore repairing = RaftStore.open(cluster.config("a").build())) {
      await().until(() -> repairing.monitoring().repairs() == 1);
    }
    ReplicatedStore back = cluster.start("a");

    await().until(() -> back.cluster().localHealth().healthy());
    Path kept = cluster.directory("a").resolve("kept/1-revision-" + revision.value());
    assertThat(back.kv().get("price").utf8()).isEqualTo("1000");
    assertThat(back.status().alarms()).containsExactly(Alarm.DATA_SET_ASIDE);
    assertThat(back.cluster().localHealth().reason())
        .contains(kept + " (revision " + revision.value());
    assertThat(RaftRecovery.summarize(kept).revision()).isEqualTo(revision);

    DurableFiles.deleteTree(kept);
    await().atMost(Duration.ofMinutes(1)).until(() -> back.status().alarms().isEmpty());
  }

  /** Member a has a wrong value. The first of {@code lost} copies it, the next copies that copy. */
  private void disputeWithCopies(List<String> intact, List<String> lost) throws IOException {
    cluster.close();
    snapshotEntries = 10;
    changeLastDigit("a", '1');
    intact.forEach(cluster::start);
    await().until(() -> cluster.all().stream().allMatch(CorruptionCheckTest::isDisputed));
    String source = "a";
    for (String member : lost) {
      lead(source);
      truncateLog();
      DurableFiles.deleteTree(cluster.directory(member));
      awaitVote(cluster.start(member));
      assertThat(cluster.get(member).kv().get("price").utf8()).isEqualTo("1001");
      assertThat(cluster.directory(member).resolve("kept")).doesNotExist();
      source = member;
    }
  }

  private void assertDisputeLasts(String... correct) {
    await()
        .during(interval.multipliedBy(20))
        .until(() -> cluster.all().stream().allMatch(CorruptionCheckTest::isDisputed));
    for (String member : correct) {
      assertThat(cluster.get(member).kv().get("price").utf8()).isEqualTo("1000");
    }
  }

  private static boolean isDisputed(ReplicatedStore store) {
    return store.status().alarms().contains(Alarm.CORRUPT);
  }

  private void lead(String member) {
    await()
        .ignoreExceptions()
        .until(() -> {
          cluster.get(member).cluster().transferLeadership(MemberId.of(member));
          return cluster.get(member).status().isLeader();
        });
  }

  /** Writes until a member that lacks these writes needs a snapshot. */
  private void truncateLog() {
    ReplicatedStore leader = cluster.get(cluster.leader());
    long made = leader.metrics().snapshots().made();
    await()
        .pollInterval(Duration.ofMillis(50))
        .until(() -> {
          leader.kv().put("tick", "x");
          return leader.metrics().snapshots().made() >= made + 2;
        });
  }

  private void rejoinEmpty(String member) throws IOException {
    cluster.stop(member);
    DurableFiles.deleteTree(cluster.directory(member));
    awaitVote(cluster.start(member));
  }

  private static void awaitVote(ReplicatedStore store) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> store.cluster().isReady() && store.status().role() == Role.FOLLOWER);
  }
}
