package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupStatus;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.Backup;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.store.backup.BackupName;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftStoreBackupTest {
  private static final int SNAPSHOT_ENTRIES = 100;
  private static final Duration EVERY = Duration.ofMillis(200);

  @TempDir Path directory;

  private static List<KeyValue> entries(Backup backup) {
    try (Stream<KeyValue> entries = backup.entries(KeyRange.all())) {
      return entries.toList();
    }
  }

  @Test
  void backup_fromAnyMember_containsAcknowledgedWrites_S10_3() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      // A new cluster commits its ID shortly after its first election.
      await()
          .until(() ->
              leader
                  .maintenance()
                  .backup(OutputStream.nullOutputStream(), o -> o)
                  .summary()
                  .header()
                  .clusterId()
                  .isPresent());
      for (int i = 0; i < 20; i++) {
        Revision written = leader.kv().put("k" + i, "v").revision();
        for (TestMember member : cluster.members()) {
          Path file = directory.resolve(member.name() + i);
          BackupResult result = member.store().maintenance().backup(file);

          assertThat(result.revision()).isEqualTo(written);
          assertThat(entries(Backup.open(file))).hasSize(i + 1);
          assertThat(result.summary().header().member().name()).isEqualTo(member.name());
          assertThat(result.summary().header().clusterId()).isPresent();
        }
      }
    }
  }

  @Test
  void backup_withoutQuorum_isRejected() throws IOException {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.leader().store().kv().put("a", "1");
      TestMember alone = cluster.leader();
      cluster.network().isolate(alone);

      assertThatThrownBy(() ->
              alone
                  .store()
                  .maintenance()
                  .backup(directory.resolve("b"), o -> o.timeout(Duration.ofMillis(300))))
          .isInstanceOf(UnavailableException.class);
      try (Stream<Path> files = Files.list(directory)) {
        assertThat(files).isEmpty();
      }
    }
  }

  /** They may be the only remaining copy of a cluster that was lost and bootstrapped again. */
  @Test
  void schedule_backupsOfAnotherClusterWithTheSameName_areKept() throws IOException {
    BackupFolder folder = new BackupFolder(directory.resolve("kept"));
    try (TestCluster lost = TestCluster.open(o -> o.size(1));
        TestCluster fresh = TestCluster.open(o -> o.size(1))) {
      ReplicatedStore store = fresh.leader().store();
      Instant before = Instant.now().minusSeconds(60);
      String old = new BackupName(store.cluster().name(), before, true).text();
      folder.write(old, out -> lost.leader().store().maintenance().backup(out, o -> o));

      ScheduledBackups backups =
          store
              .maintenance()
              .scheduleBackups(folder, o -> o.every(EVERY).keepLast(1).keepDaily(0).keepWeekly(0));
      await().until(() -> backups.status().made() > 2);

      assertThat(folder.list()).contains(old).hasSizeLessThan(4);
    }
  }

  /** Two members on RocksDB, whose data cannot be replaced while it is being read. */
  @Test
  void backup_whileTheMemberIsSentASnapshot_yields() throws Exception {
    try (TestCluster cluster =
        TestCluster.open(
            o -> o.directory(directory).config(c -> c.snapshotEntries(SNAPSHOT_ENTRIES)))) {
      ReplicatedStore leader = cluster.leader().store();
      for (int i = 0; i < 200; i++) {
        leader.kv().put("k" + i, "x".repeat(20_000));
      }
      cluster.awaitConverged();
      TestMember behind = cluster.followers().get(0);
      CountDownLatch resume = new CountDownLatch(1);
      OutputStream blocked = new BlockedStream(resume);
      CompletableFuture<BackupResult> backup =
          CompletableFuture.supplyAsync(
              () -> behind.store().maintenance().backup(blocked, o -> o),
              ForkJoinPool.commonPool());
      await().until(() -> resume.getCount() == 1 && ((BlockedStream) blocked).isReached);

      cluster.network().isolate(behind);
      long known = behind.store().metrics().log().lastIndex();
      while (lastTruncatedIndex(leader) <= known) {
        leader.kv().put("k", "later");
      }
      cluster.network().heal();
      cluster.awaitConverged();

      assertThat(behind.store().metrics().snapshots().installed()).isPositive();
      resume.countDown();
      assertThatThrownBy(backup::join)
          .hasCauseInstanceOf(UnavailableException.class)
          .hasMessageContaining("installed a snapshot from the leader");
    }
  }

  /** The index of the last entry that was truncated from the log. */
  private static long lastTruncatedIndex(ReplicatedStore store) {
    StoreMetrics.Log log = store.metrics().log();
    return log.lastIndex() - log.entries();
  }

  private static final class BlockedStream extends OutputStream {
    private final CountDownLatch resume;
    volatile boolean isReached;

    BlockedStream(CountDownLatch resume) {
      this.resume = resume;
    }

    @Override
    public void write(int one) throws IOException {
      isReached = true;
      try {
        resume.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
    }
  }

  @Test
  void scheduledBackups_resumeAfterALeaderChange() {
    Instant begin = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    BackupTarget target = new BackupFolder(directory);
    try (TestCluster cluster = TestCluster.open()) {
      for (TestMember member : cluster.members()) {
        member.store().maintenance().scheduleBackups(target, o -> o.every(EVERY).keepLast(2));
      }
      TestMember old = cluster.leader();
      old.store().kv().put("a", "1");
      awaitValue(target, "1");
      old.kill();

      cluster.leader().store().kv().put("a", "2");
      awaitValue(target, "2");
      BackupStatus status =
          await()
              .until(
                  () -> cluster.leader().store().monitoring().scheduledBackups().get(0),
                  next -> next.isInCharge() && next.newest().isPresent());
      assertThat(status.newest().orElseThrow()).isBetween(begin, Instant.now());
    }
  }

  private static void awaitValue(BackupTarget target, String value) {
    await()
        .ignoreExceptions() // retention may have deleted it meanwhile
        .until(() -> newestValue(target), Optional.of(value)::equals);
  }

  /** The value of "a" in the newest backup. */
  private static Optional<String> newestValue(BackupTarget target) throws IOException {
    Optional<String> newest = target.list().stream().max(Comparator.naturalOrder());
    return newest
        .map(name -> Backup.open(name, () -> target.read(name)))
        .flatMap(backup -> backup.get("a"))
        .map(KeyValue::valueUtf8);
  }

  @Test
  void scheduledBackup_fails_isReportedInClusterHealth() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    BackupTarget missing = new BackupFolder(file.resolve("nowhere"));
    try (TestCluster cluster = TestCluster.open()) {
      cluster
          .members()
          .forEach(one -> one.store().maintenance().scheduleBackups(missing, o -> o.every(EVERY)));

      await()
          .untilAsserted(() -> {
            ReplicatedStore follower = cluster.followers().get(0).store();
            assertThat(alarms(follower)).containsExactly(Alarm.NO_BACKUP);
            assertThat(follower.status().alarms()).isEmpty();
          });
    }
  }

  private static Set<Alarm> alarms(ReplicatedStore store) {
    return store.cluster().health().members().stream()
        .flatMap(member -> member.report().stream())
        .flatMap(report -> report.alarms().stream())
        .collect(Collectors.toSet());
  }
}
