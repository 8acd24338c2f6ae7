package io.replistore.raft;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipUnderFaultsTest {
  @TempDir Path root;

  private static Set<String> names(List<Member> members) {
    Set<String> names = new TreeSet<>();
    members.forEach(m -> names.add(m.id().name() + (m.voter() ? "" : "?")));
    return names;
  }

  /** Writes to any available member until closed, and records the acknowledged writes. */
  private static final class Traffic implements AutoCloseable {
    private final ChangingCluster cluster;
    private final Set<String> acknowledged = new ConcurrentSkipListSet<>();
    private final CompletableFuture<Void> running;
    private volatile boolean closed;

    Traffic(ChangingCluster cluster) {
      this.cluster = cluster;
      running = CompletableFuture.runAsync(this::run);
    }

    private void run() {
      for (int i = 0; !closed; i++) {
        for (ReplicatedStore store : cluster.all()) {
          String key = "k/" + i + "/" + store.cluster().self();
          try {
            store.kv().put(key, "v", o -> o.timeout(Duration.ofSeconds(5)));
            acknowledged.add(key);
          } catch (StoreException e) {
            // The member was stopped or removed, or the outcome is unknown.
          }
        }
      }
    }

    /** Waits for this many more acknowledged writes. */
    void advance(int count) {
      int enough = acknowledged.size() + count;
      await().atMost(ChangingCluster.LONG).until(() -> acknowledged.size() >= enough);
    }

    @Override
    public void close() {
      closed = true;
      running.orTimeout(60, TimeUnit.SECONDS).join();
    }
  }

  private static Set<String> keys(ReplicatedStore store) {
    Set<String> keys = new TreeSet<>();
    store.kv().range(KeyRange.prefix("k/")).keyValues().forEach(kv -> keys.add(kv.key().utf8()));
    return keys;
  }

  @Test
  void replace_eachMemberUnderTraffic_keepsAllAcknowledgedWrites() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      cluster.leader();
      List<String> current = new ArrayList<>(List.of("a", "b", "c"));
      Traffic traffic = new Traffic(cluster);
      try (traffic) {
        for (String next : List.of("d", "e", "f")) {
          traffic.advance(20);
          String lost = current.remove(0);
          cluster.kill(lost);
          cluster.start(next);
          String by = current.get(0);
          cluster
              .membership(by)
              .replace(id(lost), id(next), cluster.address(next), ChangingCluster.LONG);
          current.add(next);
        }
        traffic.advance(20);
      }

      for (String member : List.of("d", "e", "f")) {
        assertThat(names(cluster.membership(member).list())).containsExactly("d", "e", "f");
        assertThat(keys(cluster.get(member))).containsAll(traffic.acknowledged);
      }
      // A former learner campaigns like any other voter.
      String leader = cluster.leader();
      cluster.kill(leader);
      String next = cluster.leader();
      assertThat(keys(cluster.get(next))).containsAll(traffic.acknowledged);
    }
  }

  @Test
  void change_leaderIsKilled_isAppliedOnceByTheNextLeader() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String querying = cluster.followers().get(0);
      String other = cluster.followers().get(1);
      cluster.start("d");
      CompletableFuture<List<Member>> change =
          CompletableFuture.supplyAsync(() ->
              cluster
                  .membership(querying)
                  .add(id("d"), cluster.address("d"), ChangingCluster.LONG));
      await().until(() -> cluster.get(querying).cluster().members().size() == 4);
      cluster.kill(leader);

      assertThat(names(change.orTimeout(60, TimeUnit.SECONDS).join()))
          .containsExactly("a", "b", "c", "d");
      for (String member : List.of(querying, other, "d")) {
        assertThat(names(cluster.membership(member).list())).containsExactly("a", "b", "c", "d");
      }
      cluster.start(leader);
      await().until(() -> names(cluster.get(leader).cluster().members()).contains("d"));
    }
  }

  @Test
  void change_twoAtOnce_secondIsRejectedOrAppliedAfterTheFirst() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      cluster.leader();
      List<CompletableFuture<String>> both =
          List.of("a", "b").stream()
              .map(member ->
                  CompletableFuture.supplyAsync(() -> {
                    try {
                      cluster.membership("c").changeAddress(id(member), "moved-" + member + ":1");
                      return "done";
                    } catch (MembershipChangeInProgressException e) {
                      return "rejected";
                    }
                  }))
              .toList();
      assertThat(both)
          .extracting(f -> f.orTimeout(60, TimeUnit.SECONDS).join())
          .contains("done")
          .isSubsetOf("done", "rejected");
    }
  }

  @Test
  void change_pendingChangeIsStuck_othersAreRejected() {
    try (ChangingCluster cluster = new ChangingCluster(root, Duration.ofSeconds(5), "a", "b")) {
      String leader = cluster.leader();
      String other = cluster.followers().get(0);
      var membership = cluster.membership(leader);
      cluster.start("c");
      membership.addLearner(id("c"), cluster.address("c"));
      await().until(() -> !cluster.get("c").cluster().members().isEmpty());
      cluster.kill(other);

      // The leader and the learner would be a quorum of the new configuration, but the current
      // quorum is lost, so nothing commits.
      assertThatExceptionOfType(StoreException.class)
          .isThrownBy(() -> membership.promote(id("c")))
          .matches(e -> e instanceof UnavailableException || e instanceof IndeterminateException);
      cluster.start(other);
      cluster.leader();
      await()
          .atMost(ChangingCluster.LONG)
          .ignoreExceptions()
          .until(() -> {
            Set<String> names = names(cluster.membership(other).list());
            return names.equals(Set.of("a", "b", "c")) || names.equals(Set.of("a", "b", "c?"));
          });
    }
  }

  @Test
  void reads_leaderIsPartitionedDuringAChange_areNotStale() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String old = cluster.leader();
      ReplicatedStore oldStore = cluster.get(old);
      oldStore.kv().put("k", "old");
      cluster.start("d");
      CompletableFuture<Void> change =
          CompletableFuture.runAsync(() ->
              cluster.membership(old).add(id("d"), cluster.address("d"), Duration.ofSeconds(20)));
      await().until(() -> oldStore.cluster().members().size() == 4);
      cluster.isolate(old);
      String follower =
          List.of("a", "b", "c").stream().filter(m -> !m.equals(old)).findFirst().orElseThrow();
      await()
          .atMost(ChangingCluster.LONG)
          .ignoreExceptions()
          .until(() -> cluster.get(follower).kv().put("k", "new") != null);

      assertThatExceptionOfType(UnavailableException.class)
          .isThrownBy(() -> oldStore.kv().get("k", o -> o.timeout(Duration.ofMillis(500))));
      cluster.heal();
      assertThat(oldStore.kv().get("k").utf8()).isEqualTo("new");
      change.handle((done, error) -> null).orTimeout(60, TimeUnit.SECONDS).join();
    }
  }
}
