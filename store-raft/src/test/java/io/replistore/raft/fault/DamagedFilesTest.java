package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataLostException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The files of one member are corrupted. It must detect that and stop rather than return wrong
 * data, while the others continue.
 */
class DamagedFilesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Bytes KEY = Bytes.utf8("/damaged");

  /** Too long to be stored inline with the index, so it is stored once. */
  private static final byte[] VALUE = Damage.incompressible(3_000);

  @TempDir Path directory;

  private TestCluster cluster;

  /**
   * Opens a cluster without corruption checks. A check would race with the operation under test to
   * find the damage.
   */
  private void open(int snapshotEntries) {
    cluster =
        TestCluster.open(o ->
            o.directory(directory)
                .awaitTimeout(TIMEOUT)
                .config(c ->
                    c.snapshotEntries(snapshotEntries).corruptionCheckInterval(Duration.ZERO)));
    cluster.leader().store().kv().put(KEY, Bytes.of(VALUE));
    cluster.awaitConverged();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Path part(TestMember member, String name) {
    return directory.resolve(member.name()).resolve(name);
  }

  /** A member that was just opened may not be ready to lead yet. */
  private void lead(TestMember member) {
    MemberId id = MemberId.of(member.name());
    await()
        .atMost(TIMEOUT)
        .ignoreException(UnavailableException.class)
        .until(() -> {
          cluster.leader().store().cluster().transferLeadership(id);
          return cluster.leader().equals(member);
        });
  }

  private TestMember follower() {
    TestMember leader = cluster.leader();
    return cluster.members().stream().filter(m -> !m.equals(leader)).findFirst().orElseThrow();
  }

  private void assertOthersServe(TestMember damaged) {
    assertThat(cluster.leader()).isNotEqualTo(damaged);
    cluster.leader().store().kv().put("/after", "1");
    for (TestMember member : cluster.members()) {
      if (!member.equals(damaged)) {
        assertThat(member.store().kv().get(KEY).value()).isEqualTo(Bytes.of(VALUE));
        assertThat(member.store().kv().get("/after").utf8()).isEqualTo("1");
      }
    }
  }

  private static void awaitCorruption(TestMember member) {
    await().atMost(TIMEOUT).until(() -> member.store().status().failure().isPresent());
    assertThat(member.store().status().failure()).get().isInstanceOf(CorruptionException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void get_dataIsDamaged_stopsTheMember(boolean leads) {
    open(100_000);
    TestMember damaged = follower();
    damaged.stop();
    Damage.flipBitOf(VALUE, part(damaged, "state"));
    ReplicatedStore store = damaged.restart();
    if (leads) {
      lead(damaged);
    }
    Queue<WatchSignal> signals = new ConcurrentLinkedQueue<>();
    store.watch().prefix("/", signals::add);

    assertThatThrownBy(() -> store.kv().get(KEY)).isInstanceOf(CorruptionException.class);

    awaitCorruption(damaged);
    assertThatThrownBy(() -> store.kv().get("/a", o -> o.serializable()))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(() -> store.kv().put("/a", "1")).isInstanceOf(CorruptionException.class);
    await().atMost(TIMEOUT).until(() -> signals.stream().anyMatch(DamagedFilesTest::isCorruption));
    assertOthersServe(damaged);
  }

  private static boolean isCorruption(WatchSignal signal) {
    return signal instanceof WatchSignal.Closed closed
        && closed.storeException() instanceof CorruptionException;
  }

  @Test
  void snapshot_dataIsDamaged_stopsTheMemberBeforeItIsSent() {
    open(30);
    putMany(cluster.leader(), 40);
    TestMember damaged = cluster.leader();
    awaitSnapshot(damaged);
    Damage.flipBitOf(VALUE, part(damaged, "state"));

    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(StoreException.class) // of the member that is just stopping
        .until(() -> {
          putMany(cluster.leader(), 10);
          return damaged.store().status().failure().isPresent();
        });

    awaitCorruption(damaged);
    assertOthersServe(damaged);
  }

  /** Until then, the state of a running member may be in no file. */
  private static void awaitSnapshot(TestMember member) {
    await().atMost(TIMEOUT).until(() -> member.store().metrics().snapshots().made() > 0);
  }

  private static void putMany(TestMember member, int count) {
    for (int i = 0; i < count; i++) {
      member.store().kv().put("/many", Integer.toString(i));
    }
  }

  /** The damage is in the log's write-ahead file, or in the table that a restart flushes it to. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void open_logIsDamaged_isRejected(boolean inTable) {
    open(100_000);
    TestMember damaged = follower();
    damaged.stop();
    if (inTable) {
      damaged.restart();
      damaged.stop();
    }
    Damage.flipBitOf(VALUE, part(damaged, "log"));

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(damaged::restart).isInstanceOf(CorruptionException.class);
    }
    assertOthersServe(damaged);
  }

  /** A lagging follower needs the entry that the leader can no longer read. */
  @Test
  void send_logIsDamaged_anotherMemberLeads() {
    open(100_000);
    TestMember away = follower();
    away.stop();
    byte[] missed = Damage.incompressible(2_500);
    cluster.leader().store().kv().put(Bytes.utf8("/missed"), Bytes.of(missed));
    List<TestMember> others = cluster.members().stream().filter(m -> !m.equals(away)).toList();
    others.forEach(TestMember::stop);
    others.forEach(TestMember::restart);
    cluster.awaitConverged();
    TestMember damaged = cluster.leader();
    Damage.flipBitOf(missed, part(damaged, "log"));

    ReplicatedStore back = away.restart();

    awaitCorruption(damaged);
    assertThat(back.kv().get("/missed").value()).isEqualTo(Bytes.of(missed));
    assertOthersServe(damaged);
  }

  @Test
  void send_snapshotIsDamaged_anotherMemberLeadsAndSendsItsOwn() {
    open(30);
    TestMember empty = follower();
    empty.stop();
    empty.loseDisk();
    TestMember damaged = cluster.leader();
    awaitFreshSnapshot(damaged, 30);
    Damage.flipBitOf(VALUE, part(damaged, "snapshot"));

    ReplicatedStore back = empty.restart();
    back.cluster().awaitReady(TIMEOUT);

    assertThat(back.kv().get(KEY).value()).isEqualTo(Bytes.of(VALUE));
    assertThat(cluster.leader()).isNotEqualTo(damaged);
  }

  /**
   * Waits until {@code leader} has truncated its log, and no further snapshot is running or nearly
   * due. Such a snapshot would share the damaged file, and verifying it would stop the leader.
   */
  private void awaitFreshSnapshot(TestMember leader, int snapshotEntries) {
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          var metrics = leader.store().metrics();
          int since = (int) (metrics.appliedIndex() - metrics.snapshots().lastIndex());
          if (metrics.snapshots().made() > 1 && since < snapshotEntries / 3) {
            return true;
          }
          // A few more, as entries that Raft writes for itself do not count.
          putMany(leader, snapshotEntries + 3 - since);
          return false;
        });
  }

  @Test
  void open_snapshotIsDamagedAndNeeded_isRejected() throws IOException {
    open(30);
    putMany(cluster.leader(), 40);
    TestMember damaged = follower();
    awaitSnapshot(damaged);
    damaged.stop();
    DurableFiles.deleteTree(part(damaged, "state"));
    Damage.flipBitOf(VALUE, part(damaged, "snapshot"));

    assertThatThrownBy(damaged::restart)
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("is corrupt");
    assertOthersServe(damaged);
  }

  /** As left by a disk that acknowledged writes without persisting them. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5_000})
  void open_logTailIsMissing_isRejected(int bytes) {
    open(100_000);
    putMany(cluster.leader(), 100);
    cluster.awaitConverged(); // so it knows that all of that is committed
    TestMember torn = follower();
    torn.stop();
    Damage.cutTail(part(torn, "log"), ".log", bytes);

    assertThatThrownBy(torn::restart).isInstanceOf(DataLostException.class);
    assertOthersServe(torn);
  }
}
