package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a member may serve a read. */
class RaftStoreReadsTest {
  private static final int TRANSFERS = 3;
  private static final int LONG_LOG = 2_000;

  @TempDir Path root;

  /** The whole log is applied before the first response. */
  @Test
  void get_singleMemberJustStarted_seesAllAcknowledgedWrites() throws IOException {
    try (TcpCluster cluster =
        TcpCluster.open(root, 1, o -> o.requestTimeout(Duration.ofMinutes(1)))) {
      List<CompletableFuture<?>> puts = new ArrayList<>();
      for (int i = 0; i <= LONG_LOG; i++) {
        puts.add(cluster.any().async().kv().put("k", Integer.toString(i)));
      }
      puts.forEach(CompletableFuture::join);
      // Concurrent puts are applied in any order.
      KeyValue newest = cluster.any().kv().get("k").keyValue();
      cluster.stop("a");
      TestFiles.deleteAll(cluster.directory("a").resolve("state"));

      assertThat(newest.version()).isEqualTo(LONG_LOG + 1);
      assertThat(cluster.start("a").kv().get("k").keyValue()).isEqualTo(newest);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @NeedsSockets
  void get_duringLeadershipTransfer_isFreshOnEveryMember(boolean byLease) throws Exception {
    try (TcpCluster cluster = TcpCluster.open(root, 3, lease(byLease))) {
      cluster.any().kv().put("k", "0");
      cluster.leader();
      AtomicInteger written = new AtomicInteger();
      AtomicBoolean over = new AtomicBoolean();
      Queue<Throwable> unexpectedErrors = new ConcurrentLinkedQueue<>();
      List<Thread> readers = new ArrayList<>();
      for (ReplicatedStore store : cluster.all()) {
        readers.add(new Thread(() -> readWhile(over, store, written, unexpectedErrors)));
      }
      readers.forEach(Thread::start);

      for (int i = 0; i < TRANSFERS; i++) {
        write(cluster.any(), written);
        String target = cluster.follower();
        cluster.any().cluster().transferLeadership(MemberId.of(target));
        write(cluster.get(target), written);
      }
      over.set(true);
      for (Thread reader : readers) {
        reader.join();
      }

      assertThat(unexpectedErrors).isEmpty();
    }
  }

  private static UnaryOperator<RaftStoreConfig.Builder> lease(boolean on) {
    return o -> (on ? o.leaderLeaseReads() : o).requestTimeout(Duration.ofSeconds(20));
  }

  private static void write(ReplicatedStore store, AtomicInteger written) {
    for (int i = 0; i < 20; i++) {
      int next = written.get() + 1;
      store.kv().put("k", Integer.toString(next));
      written.set(next);
    }
  }

  private static void readWhile(
      AtomicBoolean over,
      ReplicatedStore store,
      AtomicInteger written,
      Queue<Throwable> unexpectedErrors) {
    try {
      while (!over.get()) {
        int before = written.get();
        assertThat(Integer.parseInt(store.kv().get("k").utf8())).isGreaterThanOrEqualTo(before);
      }
    } catch (RuntimeException | Error e) {
      unexpectedErrors.add(e);
    }
  }

  @Test
  @NeedsSockets
  void get_withoutQuorum_succeedsOnlyIfSerializable() {
    try (TcpCluster cluster =
        TcpCluster.open(root, 3, o -> o.requestTimeout(Duration.ofMillis(300)))) {
      String leader = cluster.leader();
      ReplicatedStore store = cluster.get(leader);
      Revision written =
          store.kv().put("k", "v", o -> o.timeout(Duration.ofSeconds(20))).revision();
      cluster.names().stream().filter(name -> !name.equals(leader)).forEach(cluster::stop);

      assertThatThrownBy(() -> store.kv().get("k")).isInstanceOf(UnavailableException.class);
      assertThat(store.kv().get("k", o -> o.serializable()).utf8()).isEqualTo("v");
      assertThat(store.kv().get("k", o -> o.serializable().notOlderThan(written)).utf8())
          .isEqualTo("v");
      Revision later = Revision.of(written.value() + 1);
      assertThatThrownBy(() -> store.kv().get("k", o -> o.serializable().notOlderThan(later)))
          .isInstanceOf(UnavailableException.class);
    }
  }

  @Test
  @NeedsSockets
  void get_leaseReadOnPartitionedLeader_failsAfterTheLeaseExpires() {
    Duration election = Duration.ofSeconds(1);
    try (TcpCluster cluster =
        TcpCluster.open(root, 3, o -> o.leaderLeaseReads().requestTimeout(election))) {
      String leader = cluster.leader();
      ReplicatedStore store = cluster.get(leader);
      store.kv().put("k", "v", o -> o.timeout(Duration.ofSeconds(20)));
      assertThat(store.kv().get("k", o -> o.timeout(Duration.ofSeconds(20))).utf8()).isEqualTo("v");
      cluster.names().stream().filter(name -> !name.equals(leader)).forEach(cluster::stop);
      long partitioned = System.nanoTime();

      // The leader may respond during its lease, but not afterwards: no ReadIndex round can
      // succeed.
      await().until(() -> System.nanoTime() - partitioned > election.toNanos());
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> store.kv().get("k")).isInstanceOf(UnavailableException.class);
      }
    }
  }
}
