package io.replistore.raft.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageEntries;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that are stopped, killed, started and paused. */
class TestMemberTest {
  private static final Duration TTL = Duration.ofMillis(100);

  @TempDir Path directory;

  private TestCluster open(boolean onDisk) {
    return TestCluster.open(o -> onDisk ? o.directory(directory) : o);
  }

  @Test
  void stop_leader_anotherLeadsAndItComesBack() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember old = cluster.leader();
      old.store().kv().put("before", "1");
      ReplicatedStore closed = old.store();
      old.stop();

      assertThat(old.isUp()).isFalse();
      assertThatThrownBy(() -> closed.kv().get("before")).isInstanceOf(StoreClosedException.class);
      cluster.leader().store().kv().put("after", "2");

      assertThat(old.restart().kv().get("after").utf8()).isEqualTo("2");
      cluster.awaitConverged();
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void killAndClose_blockedHandlers_areNotWaitedFor() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(3);
    try (TestCluster cluster = TestCluster.open()) {
      for (TestMember member : cluster.members()) {
        SharedQueue queue = member.store().coordination().queue(member.name());
        queue.add("item");
        queue.worker(
            claim -> {
              begun.countDown();
              new CountDownLatch(1).await();
            },
            o -> o.drainTimeout(Duration.ofHours(1)));
      }
      begun.await();

      cluster.followers().getFirst().kill();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void kill_leader_keepsAcknowledgedWrites(boolean onDisk) {
    try (TestCluster cluster = open(onDisk)) {
      TestMember old = cluster.leader();
      cluster.followers().get(0).store().kv().put("k", "v");
      old.kill();

      assertThat(cluster.leader()).isNotEqualTo(old);
      assertThat(cluster.leader().store().kv().get("k").utf8()).isEqualTo("v");
      old.restart();
      cluster.awaitConverged();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void kill_allAtOnce_keepsAcknowledgedWrites(boolean onDisk) {
    try (TestCluster cluster = open(onDisk)) {
      for (int i = 0; i < 50; i++) {
        cluster.leader().store().kv().put("k" + i, "v");
      }
      cluster.members().forEach(TestMember::kill);
      cluster.members().forEach(TestMember::restart);

      assertThat(cluster.leader().store().kv().range(KeyRange.prefix("k")).count()).isEqualTo(50);
      cluster.awaitConverged();
    }
  }

  @Test
  void kill_inMemory_replaysTheLog() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1))) {
      TestMember alone = cluster.leader();
      alone.store().kv().put("k", "v");
      alone.kill();

      assertThat(alone.restart().kv().get("k").utf8()).isEqualTo("v");
      assertThat(alone.store().kv().put("k", "w").revision().value()).isEqualTo(3);
    }
  }

  @Test
  void kill_onDisk_leavesTheDataAsItWasLastFlushed() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1).directory(directory))) {
      TestMember alone = cluster.leader();
      alone.store().kv().put("k", "v");
      alone.kill();
      assertThat(revisionsOnDisk("a")).isEmpty();

      assertThat(alone.restart().kv().get("k").utf8()).isEqualTo("v");
      alone.stop();
      assertThat(revisionsOnDisk("a")).hasSize(1);
    }
  }

  private List<String> revisionsOnDisk(String member) {
    Path state = directory.resolve(member).resolve("state");
    try (OrderedStorage storage = RocksDbStorage.open(state, RocksDbOptions.DEFAULT)) {
      return StorageEntries.entries(storage, Table.REVISIONS);
    }
  }

  @Test
  void kill_callerWaits_getsAnUnknownOutcome() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember leader = cluster.leader();
      cluster.network().isolate(leader);
      CompletableFuture<?> put = leader.store().async().kv().put("k", "v");
      leader.kill();

      assertThatThrownBy(put::join).hasCauseInstanceOf(StoreException.class);
      cluster.network().heal();
    }
  }

  @Test
  void restart_farBehind_getsASnapshot() {
    try (TestCluster cluster = TestCluster.open(o -> o.config(c -> c.snapshotEntries(20)))) {
      TestMember late = cluster.followers().get(0);
      late.kill();
      for (int i = 0; i < 100; i++) {
        cluster.leader().store().kv().put("k" + i, "v");
      }
      late.restart();

      cluster.awaitConverged();
      assertThat(late.store().kv().range(KeyRange.prefix("k"), o -> o.serializable()).count())
          .isEqualTo(100);
    }
  }

  @Test
  void store_closedByTheApplication_isDownAndCanBeStartedAgain() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.followers().get(0);
      member.store().close();

      assertThat(member.isUp()).isFalse();
      assertThatThrownBy(member::kill).isInstanceOf(MemberStateException.class);
      assertThat(member.restart().kv().get("k").exists()).isFalse();
    }
  }

  @Test
  void pause_follower_appliesNothingAndCallersWait() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember follower = cluster.followers().get(0);
      List<String> seen = new CopyOnWriteArrayList<>();
      ReplicatedStore store = follower.store();
      store.watch().prefix("k", signal -> signal.events().forEach(e -> seen.add(e.key().utf8())));
      follower.pause();
      assertThat(follower.isPaused()).isTrue();
      CompletableFuture<?> local =
          CompletableFuture.runAsync(() -> store.kv().get("k", o -> o.serializable()));
      CompletableFuture<Long> status =
          CompletableFuture.supplyAsync(() -> store.status().revision().value());
      for (int i = 0; i < 20; i++) {
        cluster.leader().store().kv().put("k", "v" + i);
      }
      cluster.awaitConverged();
      assertThat(local).isNotDone();
      assertThat(status).isNotDone();
      assertThat(seen).isEmpty();

      follower.resume();

      local.join();
      assertThat(status.join()).isBetween(1L, 21L);
      cluster.awaitConverged();
      await().until(() -> seen.size() == 20);
      assertThat(store.kv().get("k", o -> o.serializable()).utf8()).isEqualTo("v19");
    }
  }

  @Test
  void pause_leader_anotherLeadsAndItServesNoStaleRead() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember old = cluster.leader();
      old.store().kv().put("k", "old");
      old.pause();
      CompletableFuture<String> read =
          CompletableFuture.supplyAsync(() -> old.store().kv().get("k").utf8());
      CompletableFuture<?> write = CompletableFuture.runAsync(() -> old.store().kv().put("w", "1"));
      TestMember next = cluster.leader();
      assertThat(next).isNotEqualTo(old);
      next.store().kv().put("k", "new");
      assertThat(read).isNotDone();
      assertThat(write).isNotDone();

      old.resume();

      assertThat(read.join()).isEqualTo("new");
      write.join();
      cluster.awaitConverged();
      assertThat(next.store().kv().get("w").utf8()).isEqualTo("1");
    }
  }

  @Test
  void pause_onlyMember_leasesDoNotExpire() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.size(1).config(TestMemberTest::withShortLeases))) {
      TestMember alone = cluster.leader();
      List<String> ended = new CopyOnWriteArrayList<>();
      alone.store().watch().prefix("", signal -> ended.addAll(deleted(signal)));
      String key =
          Stream.iterate(0, i -> i + 1)
              .map(i -> "k" + i)
              .filter(each -> isPausedBeforeItEnds(alone, each))
              .findFirst()
              .orElseThrow();
      long over = System.nanoTime() + TTL.multipliedBy(3).toNanos();
      await().until(() -> System.nanoTime() > over);
      assertThat(ended).doesNotContain(key);

      alone.resume();

      await().until(() -> ended.contains(key));
    }
  }

  /** Puts a key with a lease, and pauses the member; resumes it if that took too long. */
  private static boolean isPausedBeforeItEnds(TestMember member, String key) {
    long begin = System.nanoTime();
    Lease lease = member.store().leases().grant(TTL);
    try {
      member.store().kv().put(key, "v", o -> o.lease(lease.id()));
    } catch (LeaseNotFoundException e) {
      return false;
    }
    member.pause();
    if (System.nanoTime() - begin < TTL.toNanos()) {
      return true;
    }
    member.resume();
    return false;
  }

  private static List<String> deleted(WatchSignal signal) {
    return signal.events().stream()
        .filter(event -> event.type() == Event.Type.DELETE)
        .map(event -> event.key().utf8())
        .toList();
  }

  private static RaftStoreConfig.Builder withShortLeases(RaftStoreConfig.Builder options) {
    return options.limits(StoreLimits.builder().leaseTtlMin(Duration.ofMillis(50)).build());
  }

  @Test
  void kill_whilePaused_stopsItAndUnblocksCallers() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember follower = cluster.followers().get(0);
      follower.pause();
      ReplicatedStore store = follower.store();
      CompletableFuture<?> read = CompletableFuture.runAsync(() -> store.kv().get("k"));

      follower.kill();

      assertThatThrownBy(read::join).hasCauseInstanceOf(StoreException.class);
      follower.restart();
      cluster.awaitConverged();
    }
  }

  @Test
  void misuse_isRejectedWithTheReason() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.member("a");
      assertThatThrownBy(member::restart).isInstanceOf(MemberStateException.class);
      assertThatThrownBy(member::resume).isInstanceOf(MemberStateException.class);
      member.pause();
      assertThatThrownBy(member::pause).isInstanceOf(MemberStateException.class);
      assertThatThrownBy(member::stop)
          .isInstanceOfSatisfying(
              MemberStateException.class,
              e -> {
                assertThat(e.member()).isEqualTo("a");
                assertThat(e.actual()).isEqualTo(MemberStateException.State.PAUSED);
                assertThat(e.required()).isEqualTo(MemberStateException.State.RUNNING);
                assertThat(e).hasMessage("member a is PAUSED, and must be RUNNING");
              });
      member.kill();
      assertThatThrownBy(member::kill).isInstanceOf(MemberStateException.class);
      assertThatThrownBy(member::stop).isInstanceOf(MemberStateException.class);
      assertThatThrownBy(member::pause).isInstanceOf(MemberStateException.class);
      assertThatThrownBy(member::store).isInstanceOf(MemberStateException.class);
    }
  }
}
