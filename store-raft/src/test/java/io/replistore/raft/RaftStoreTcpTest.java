package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.Lease;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.io.ClusterName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members over TCP and on disk, as in production. */
class RaftStoreTcpTest {
  private static final int LARGEST = 8 << 20;

  /** Enough for two snapshots: the second truncates the log up to the first. */
  private static final int KEYS = 150;

  @TempDir Path root;

  @Test
  void put_oneMember_isReadAndSurvivesRestart() {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      ReplicatedStore store = cluster.get("a");
      store.kv().put("k", "1");
      assertThat(store.kv().get("k").utf8()).isEqualTo("1");

      cluster.stop("a");
      store = cluster.start("a");

      assertThat(store.kv().get("k").utf8()).isEqualTo("1");
      assertThat(store.kv().put("k", "2").revision().value()).isEqualTo(3);
    }
  }

  /** The network thread handles small writes inline and passes large ones to pools. */
  @Test
  @NeedsSockets
  void put_smallAndLargeConcurrentlyOnAllMembers_eachIsAppliedOnceWithItsOwnResponse() {
    try (TcpCluster cluster = TcpCluster.open(root, 3)) {
      Map<String, CompletableFuture<PutResult>> puts = new HashMap<>();
      for (int i = 0; i < 90; i++) {
        ReplicatedStore store = cluster.all().get(i % 3);
        puts.put("k" + i, store.async().kv().put("k" + i, "v".repeat(i % 4 == 0 ? 150_000 : 1)));
        if (i % 5 == 0) {
          puts.get("k" + i).join();
        }
      }

      for (ReplicatedStore store : cluster.all()) {
        puts.forEach((key, put) -> {
          Revision revision = put.join().revision();
          KeyValue stored = store.kv().get(key).find().orElseThrow();
          assertThat(stored.modRevision()).isEqualTo(revision);
          assertThat(stored.version()).isEqualTo(1);
        });
      }
    }
  }

  @Test
  void findClusterName_fromTheDataOrFromMembers() {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      String name = cluster.config("a").build().clusterName();
      RaftStoreConfig.Builder other =
          RaftStoreConfig.builder()
              .clusterName("unknown")
              .self("b", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
              .dataDirectory(root.resolve("b"));
      assertThat(ClusterName.find(other.build())).isEmpty();
      String self = "b=" + other.build().selfAddress();
      other.peers(self, "a=" + cluster.address("a"));
      assertThat(ClusterName.find(other.build())).contains(name);
      other.peers().join("a=" + cluster.address("a"));
      assertThat(ClusterName.find(other.build())).contains(name);

      cluster.stop("a");
      assertThat(ClusterName.find(other.build())).isEmpty();
      RaftStoreConfig renamed = cluster.config("a").clusterName("unknown").build();
      assertThat(ClusterName.find(renamed)).contains(name);
    }
  }

  /** A member that lost its disk may not know the cluster name yet. */
  @Test
  void findClusterName_membersReportDifferentNames_isRejected() {
    List<Integer> ports = TcpCluster.freePorts(3);
    List<ReplicatedStore> others = new ArrayList<>();
    RaftStoreConfig.Builder queries = member("c", ports.get(2));
    String[] peers = {"a=127.0.0.1:" + ports.get(0), "b=127.0.0.1:" + ports.get(1)};
    try {
      others.add(RaftStore.open(member("a", ports.get(0)).clusterName("old").build()));
      others.add(RaftStore.open(member("b", ports.get(1)).clusterName("new").build()));
      queries.peers("c=127.0.0.1:" + ports.get(2), peers[0], peers[1]);

      assertThatThrownBy(() -> ClusterName.find(queries.build()))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContaining("old, new");
    } finally {
      others.forEach(ReplicatedStore::close);
    }
  }

  private RaftStoreConfig.Builder member(String name, int port) {
    return RaftStoreConfig.builder()
        .clusterName("unknown")
        .self(name, "127.0.0.1:" + port)
        .dataDirectory(root.resolve(name));
  }

  @Test
  void put_onEachOfThreeMembers_isReadOnEach() {
    try (TcpCluster cluster = TcpCluster.open(root, 3)) {
      for (String writer : cluster.names()) {
        cluster.get(writer).kv().put("from-" + writer, writer);
        for (String reader : cluster.names()) {
          assertThat(cluster.get(reader).kv().get("from-" + writer).utf8()).isEqualTo(writer);
        }
      }
    }
  }

  @Test
  @NeedsSockets
  void start_farBehindTheLog_getsASnapshot() {
    try (TcpCluster cluster =
        TcpCluster.open(
            root, 3, o -> o.snapshotEntries(50).electionTimeout(Duration.ofMillis(300)))) {
      String late = cluster.follower();
      cluster.any().kv().put("first", "1");
      cluster.stop(late);
      Lease lease = cluster.any().leases().grant(Duration.ofMinutes(5));
      for (int i = 0; i < KEYS; i++) {
        // Sequentially, because concurrent writes share an entry.
        cluster.any().kv().put(key(i), key(i), o -> o.lease(lease.id()));
      }
      cluster.awaitLogsTruncated();

      ReplicatedStore back = cluster.start(late);
      List<String> seen = new CopyOnWriteArrayList<>();
      back.watch().prefix("new", batch -> batch.events().forEach(e -> seen.add(e.key().utf8())));

      assertThat(back.kv().range(KeyRange.prefix("k")).count()).isEqualTo(KEYS);
      assertThat(back.kv().get("first").utf8()).isEqualTo("1");
      assertThat(back.leases().list().leases()).containsExactly(lease.id());
      cluster.get(cluster.leader()).kv().put("new", "1");
      await().until(() -> seen.equals(List.of("new")));
      assertThat(root.resolve(late).resolve("snapshot")).isNotEmptyDirectory();

      // Restart again, now from its own disk.
      cluster.stop(late);
      assertThat(cluster.start(late).kv().range(KeyRange.prefix("k")).count()).isEqualTo(KEYS);
    }
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k" + number);
  }

  @Test
  void restart_afterASnapshot_reappliesNothing() {
    try (TcpCluster cluster = TcpCluster.open(root, 1, o -> o.snapshotEntries(20))) {
      for (int i = 0; i < 75; i++) {
        cluster.any().kv().put("k", Integer.toString(i));
      }
      assertThat(cluster.any().metrics().appliedEntries()).isGreaterThanOrEqualTo(75);
      cluster.stop("a");
      ReplicatedStore again = cluster.start("a");

      assertThat(again.kv().get("k").utf8()).isEqualTo("74");
      assertThat(again.kv().get("k").keyValue().version()).isEqualTo(75);
      assertThat(again.metrics().appliedEntries()).isZero();
      assertThat(again.metrics().snapshots().installed()).isZero();
      again.kv().put("k", "next");
      assertThat(again.metrics().appliedEntries()).isEqualTo(1);
    }
  }

  /** Each value is one message that competes with the heartbeats; it must not cause an election. */
  @Test
  @NeedsSockets
  void put_largestAllowedValue_succeedsConcurrentlyOnAllMembers() {
    StoreLimits limits =
        StoreLimits.builder().requestBytesMax(LARGEST).valueBytesMax(LARGEST).build();
    try (TcpCluster cluster = TcpCluster.open(root, 3, o -> withLongTimeouts(o).limits(limits))) {
      // The bootstrap may take more than one election.
      cluster.all().forEach(store -> store.kv().put("settled", ""));
      var term = cluster.get(cluster.leader()).status().term();
      Bytes value = Bytes.of(new byte[LARGEST - 100]);
      List<CompletableFuture<?>> puts = new ArrayList<>();
      for (String member : cluster.names()) {
        puts.add(cluster.get(member).async().kv().put(Bytes.utf8(member), value, o -> o));
      }
      puts.forEach(CompletableFuture::join);

      for (ReplicatedStore store : cluster.all()) {
        assertThat(store.kv().get("b").value()).isEqualTo(value);
      }
      assertThat(cluster.all()).allMatch(store -> store.status().term().equals(term));
    }
  }

  @Test
  @NeedsSockets
  void allRestartEmpty_memberReturnsWithItsOldData_doesNotJoinTheNewCluster() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 3)) {
      cluster.any().kv().put("old", "1");
      // A member that has seen no commit may follow any bootstrap.
      cluster.all().forEach(store -> store.kv().get("old"));
      cluster.names().forEach(cluster::stop);
      Path old = Files.move(cluster.directory("c"), root.resolve("old"));
      DurableFiles.deleteTree(cluster.directory("a"));
      DurableFiles.deleteTree(cluster.directory("b"));
      cluster.startAll();
      cluster.get("a").kv().put("new", "1");
      cluster.all().forEach(store -> store.kv().get("new"));
      cluster.stop("c");
      DurableFiles.deleteTree(cluster.directory("c"));
      Files.move(old, cluster.directory("c"));

      ReplicatedStore c = cluster.start("c");
      await().until(() -> c.cluster().health().members().toString().contains("cluster ID"));
      assertThat(c.cluster().health().isHealthy()).isFalse();
      assertThat(c.kv().get("new", o -> o.serializable()).exists()).isFalse();
      assertThat(cluster.get("b").kv().get("old").exists()).isFalse();
    }
  }

  @Test
  void members_matchTheConfiguration() {
    try (TcpCluster cluster = TcpCluster.open(root, 3, RaftStoreTcpTest::withLongTimeouts)) {
      assertThat(cluster.any().cluster().members())
          .extracting(m -> m.id().name())
          .containsExactly("a", "b", "c");
      assertThat(cluster.any().cluster().members())
          .extracting(m -> m.address())
          .containsExactly(cluster.address("a"), cluster.address("b"), cluster.address("c"));
      cluster.leader();
      assertThat(cluster.all().stream().filter(s -> s.status().isLeader())).hasSize(1);
      assertThat(cluster.any().status().term().value()).isPositive();
    }
  }

  /** Avoids elections under heavy load on a busy machine. */
  private static RaftStoreConfig.Builder withLongTimeouts(RaftStoreConfig.Builder options) {
    return options.electionTimeout(Duration.ofSeconds(10)).requestTimeout(Duration.ofMinutes(1));
  }
}
