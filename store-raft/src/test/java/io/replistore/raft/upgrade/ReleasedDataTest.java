package io.replistore.raft.upgrade;

import static io.replistore.raft.upgrade.ReleasedCluster.NAMES;
import static io.replistore.raft.upgrade.ReleasedCluster.unpack;
import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.ReleasedRecipes;
import io.replistore.core.Releases;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One member of each of these clusters was killed, the others were closed. */
class ReleasedDataTest {
  private static final Duration DAY = Duration.ofDays(1);

  /** Gives the test time to cut the links between an election and the commit of the migration. */
  private static final Duration DELAY = Duration.ofMillis(200);

  @TempDir Path directory;

  @ParameterizedTest
  @MethodSource("io.replistore.core.Releases#all")
  void open_dataOfARelease_isCompleteAndWritable(String version) throws IOException {
    unpack(version, directory);

    try (TestCluster cluster = ReleasedData.open(directory)) {
      ReplicatedStore leader = cluster.leader().store();
      leader.kv().put("/after", "the upgrade");
      assertThat(leader.cluster().rollbackWindow()).isEmpty();
      cluster.awaitConverged();

      for (TestMember member : cluster.members()) {
        assertRecordedContent(member.store());
      }
      assertRecipesResume(leader);
      if (Releases.isAtLeast(version, "0.4.0")) {
        assertOwnsItsLease(leader, ReleasedData.TTL_IN_SNAPSHOT);
        assertOwnsItsLease(leader, ReleasedData.TTL_IN_LOG);
        assertDeliveriesResume(leader);
      }
      if (Releases.isAtLeast(version, "0.5.0")) {
        assertJobResumes(leader.coordination().admin());
        assertConfigReverts(leader);
      }
      if (Releases.isAtLeast(version, ReleasedRecipes.SINCE)) {
        new ReleasedRecipes(leader, () -> {}).assertUsable(version);
      }
      if (Releases.isAtLeast(version, "0.8.0")) {
        assertThat(leader.coordination().admin().lock(LockKind.LOCK, ReleasedData.LOCK))
            .as("the lock of a recorded session, which a copy of the directory must not revoke")
            .isPresent();
      }
    }
    try (TestCluster again = ReleasedData.open(directory)) {
      assertThat(again.leader().store().kv().get("/after").utf8()).isEqualTo("the upgrade");
      writeAndRead(again.members().stream().map(TestMember::store).toList());
    }
    assertMigrated();
  }

  /** Format 1 has no cluster ID, 2 is the first with one, and 4 the first with leases of keys. */
  @ParameterizedTest
  @CsvSource({"0.1.0, false", "0.1.0, true", "0.2.0, false", "0.4.0, false", "0.4.0, true"})
  void migration_memberStartsLateOrEmpty_reachesTheSameState(String version, boolean isEmpty)
      throws IOException {
    unpack(version, directory);
    // It replays the most entries of the release, after the others have migrated.
    String odd = Collections.min(NAMES, comparing(name -> stored(name).revision()));
    List<String> others = NAMES.stream().filter(name -> !name.equals(odd)).toList();

    try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
      if (isEmpty) {
        DurableFiles.deleteTree(directory.resolve(odd));
        cluster.start(odd);
      }
      others.forEach(cluster::start);
      writeAndRead(others.stream().map(cluster::get).toList());
      if (!isEmpty) {
        cluster.start(odd);
      }
      assertWholeAndWritable(cluster);
    }
    assertMigrated();
  }

  @ParameterizedTest
  @CsvSource({"0.1.0, false", "0.1.0, true", "0.4.0, false", "0.4.0, true"})
  void migration_leaderIsKilledBeforeItCommits_isCompletedByTheNext(
      String version, boolean isReplicated) throws IOException {
    unpack(version, directory);

    try (ReleasedCluster cluster = new ReleasedCluster(directory)) {
      forEachLink(cluster, (from, to) -> cluster.network.delay(from, to, DELAY, DELAY));
      NAMES.forEach(cluster::start);
      String first = cluster.awaitLeader();
      List<String> others = NAMES.stream().filter(name -> !name.equals(first)).toList();
      if (isReplicated) {
        others.forEach(name -> cluster.network.cut(cluster.address(name), cluster.address(first)));
      } else {
        cluster.network.isolate(cluster.address(first));
      }
      ReplicatedStore leader = cluster.get(first);
      var _ = leader.async().kv().put("/during", "v", o -> o.ttl(DAY));
      await().until(() -> lastIndex(leader) >= leader.status().appliedIndex() + 2);
      if (isReplicated) {
        await().until(() -> lastIndex(cluster.get(others.getFirst())) >= lastIndex(leader));
      }
      cluster.kill(first);
      cluster.network.heal();

      writeAndRead(others.stream().map(cluster::get).toList());
      cluster.start(first);
      assertWholeAndWritable(cluster);
    }
    assertMigrated();
  }

  @Test
  void migration_leasesOnTheLeadersHeap_moveToTheClock() throws IOException {
    unpack("0.4.0", directory);
    assertThat(StoredCopy.trackedLeasesIn(directory.resolve("a"))).contains(ReleasedData.LEASE);

    try (TestCluster cluster = ReleasedData.open(directory)) {
      ReplicatedStore store = cluster.leader().store();
      // After the migration and one checkpoint, an idle cluster writes only the clock's ticks.
      long tick = lastIndex(store) + 3;
      await().until(() -> lastIndex(store) >= tick);
      cluster.awaitConverged();
      assertRecipesResume(store);
    }
    assertThat(StoredCopy.trackedLeasesIn(directory.resolve("a"))).isEmpty();
  }

  private static void forEachLink(ReleasedCluster cluster, BiConsumer<String, String> action) {
    List<String> addresses = NAMES.stream().map(cluster::address).toList();
    addresses.forEach(from -> addresses.forEach(to -> action.accept(from, to)));
  }

  private static long lastIndex(ReplicatedStore store) {
    return store.metrics().log().lastIndex();
  }

  private void assertWholeAndWritable(ReleasedCluster cluster) throws IOException {
    List<ReplicatedStore> stores = NAMES.stream().map(cluster::get).toList();
    stores.forEach(store -> store.cluster().awaitReady(Duration.ofMinutes(1)));
    writeAndRead(stores);
    for (ReplicatedStore store : stores) {
      assertRecordedContent(store);
    }
  }

  private void assertRecordedContent(ReplicatedStore store) throws IOException {
    List<String> written = Files.readAllLines(directory.resolve("content.txt"));
    List<Long> revisions =
        written.stream().map(line -> Long.parseLong(line.split(" ", 2)[0])).distinct().toList();
    assertThat(ReleasedData.content(store, revisions)).isEqualTo(written);
  }

  /** Writes what depends on the format through each member, and lets all of them apply it. */
  private static void writeAndRead(List<ReplicatedStore> stores) {
    for (ReplicatedStore store : stores) {
      store.kv().put("/new/ttl", "v", o -> o.ttl(DAY));
      store.kv().put("/new/leased", "v", o -> o.lease(ReleasedData.LEASE));
    }
    stores.forEach(store -> store.kv().get("/new/leased"));
  }

  private StoredCopy stored(String member) {
    return StoredCopy.in(directory.resolve(member));
  }

  private void assertMigrated() {
    StoredCopy first = stored(NAMES.getFirst());
    assertThat(first.version()).isEqualTo(ClusterVersion.CURRENT);
    assertThat(NAMES).map(this::stored).containsOnly(first);
  }

  private static void assertRecipesResume(ReplicatedStore store) {
    assertThat(store.leases().timeToLive(ReleasedData.LEASE).remaining())
        .isGreaterThan(Duration.ofDays(30_000));
    assertThat(store.coordination().counter("count").addAndGet(1).value()).isEqualTo(43);
    assertThat(store.coordination().queue("work").size()).isEqualTo(2);
    assertThat(
            store
                .coordination()
                .keySpace(ReleasedData.TYPED, Codec.utf8(), Codec.int64())
                .get("a")
                .orElseThrow()
                .value())
        .isEqualTo(99L);
  }

  private static void assertOwnsItsLease(ReplicatedStore store, String key) {
    LeaseId lease = store.kv().get(key).find().orElseThrow().lease();
    assertThat(store.leases().timeToLive(lease).remaining()).isGreaterThan(Duration.ofDays(30_000));

    store.kv().delete(key);

    assertThatThrownBy(() -> store.leases().timeToLive(lease))
        .isInstanceOf(LeaseNotFoundException.class);
  }

  private static void assertDeliveriesResume(ReplicatedStore store) {
    SharedQueue queue = store.coordination().queue("failing");
    try (QueueConsumer items = queue.consumer();
        QueueConsumer deadLetters = queue.deadLetters().consumer();
        Claim claim = items.poll().orElseThrow()) {
      assertThat(claim.utf8()).isEqualTo("retried");
      assertThat(claim.deliveries()).isEqualTo(2);
      assertThat(deadLetters.peek().orElseThrow().utf8()).isEqualTo("dead");
    }
  }

  private static void assertJobResumes(Admin admin) {
    JobSummary job = admin.jobs(o -> o).items().get(0);

    assertThat(job.id()).isEqualTo(ReleasedData.JOB);
    assertThat(job.lastRun().map(JobSummary.Run::due)).contains(Instant.ofEpochSecond(30));
    assertThat(job.lastSuccess()).contains(Instant.ofEpochSecond(32));
    assertThat(job.nextRun()).contains(Instant.ofEpochSecond(40));
    assertThat(admin.rerun(job.id(), Instant.ofEpochSecond(10))).as("requested before").isFalse();
    assertThat(admin.rerun(job.id(), Instant.ofEpochSecond(20))).isTrue();
  }

  private static void assertConfigReverts(ReplicatedStore store) {
    Admin admin = store.coordination().admin();
    Bytes prefix = Bytes.utf8(ReleasedData.CONFIG);
    try (ConfigView<Integer> view = ReleasedData.config(store)) {
      assertThat(view.value()).isEqualTo(2);

      admin.revert(prefix, admin.history(prefix).get(1).revision());

      assertThat(store.kv().get(ReleasedData.CONFIG + "limit").utf8()).isEqualTo("1");
    }
  }
}
