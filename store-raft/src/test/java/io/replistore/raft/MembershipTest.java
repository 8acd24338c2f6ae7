package io.replistore.raft;

import static io.replistore.raft.ChangingCluster.LONG;
import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LearnerException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.lease.Lease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipTest {
  @TempDir Path root;

  private static List<String> names(List<Member> members) {
    return members.stream().map(m -> m.id().name() + (m.voter() ? "" : "?")).toList();
  }

  private static void awaitStopped(ReplicatedStore store, String member) {
    await().until(() -> store.status().failure().orElse(null) instanceof MemberRemovedException);
    assertThat(store.status().role()).isEqualTo(Role.STOPPED);
    assertThatExceptionOfType(MemberRemovedException.class)
        .isThrownBy(() -> store.kv().put("k", "v"))
        .matches(e -> e.member().equals(id(member)));
  }

  @Test
  void add_newMember_getsTheDataAndVotes_S9_4_S9_5() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      cluster.get("a").kv().put("k", "before");
      ReplicatedStore b = cluster.add("a", "b");

      assertThat(b.kv().get("k").utf8()).isEqualTo("before");
      assertThat(names(b.cluster().membership().list())).containsExactly("a", "b");
      b.kv().put("k", "after");
      assertThat(cluster.get("a").kv().get("k").utf8()).isEqualTo("after");

      cluster.add("b", "c");
      String leader = cluster.leader();
      cluster.stop(leader);
      cluster.leader();
      assertThat(cluster.all().get(0).kv().get("k").utf8()).isEqualTo("after");
    }
  }

  /** Its options still list it as the only initial member. */
  @Test
  void founderOfAGrownCluster_losesItsDisk_isReadmitted() throws IOException {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      cluster.add("a", "b");
      ReplicatedStore c = cluster.add("a", "c");
      c.kv().put("k", "v");

      cluster.kill("a");
      ReplicatedStore a = cluster.startEmpty("a");

      await().atMost(LONG).until(() -> a.cluster().isReady());
      assertThat(a.kv().get("k").utf8()).isEqualTo("v");
      assertThat(names(a.cluster().membership().list())).containsExactly("a", "b", "c");
    }
  }

  @Test
  void addLearner_servesAllRequestsButDoesNotVote_S9_4_D21() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      ReplicatedStore a = cluster.get("a");
      a.kv().put("k", "v");
      ReplicatedStore b = cluster.start("b");
      assertThat(b.status().role()).isEqualTo(Role.LEARNER);
      assertThatExceptionOfType(LearnerException.class).isThrownBy(() -> b.kv().get("k"));
      assertThatExceptionOfType(LearnerException.class).isThrownBy(() -> b.kv().put("k", "w"));

      String address = cluster.address("b");
      assertThat(names(a.cluster().membership().addLearner(id("b"), address)))
          .containsExactly("a", "b?");
      await().atMost(LONG).until(() -> b.cluster().members().size() == 2);

      assertThat(b.cluster().members()).contains(new Member(id("b"), address, false));
      assertThat(b.kv().get("k").utf8()).isEqualTo("v");
      b.kv().put("k", "w");
      assertThat(a.kv().get("k").utf8()).isEqualTo("w");
      Lease lease = b.leases().grant(Duration.ofMinutes(1));
      assertThat(b.leases().keepAlive(lease.id()).id()).isEqualTo(lease.id());
      b.coordination().lock("l").lock(LONG).close();
      assertThat(b.status().role()).isEqualTo(Role.LEARNER);

      assertThat(names(b.cluster().membership().promote(id("b")))).containsExactly("a", "b");
      await().atMost(LONG).until(() -> b.status().role() != Role.LEARNER);
      assertThat(b.kv().get("k").utf8()).isEqualTo("w");
    }
  }

  @Test
  void addLearner_severalAtOnce_eachHasAllDataAndReceivesUpdates() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      ReplicatedStore a = cluster.get("a");
      a.kv().put("k", "1");
      Set<String> received = ConcurrentHashMap.newKeySet();
      for (String name : List.of("b", "c", "d", "e")) {
        ReplicatedStore learner = cluster.start(name);
        learner.watch().key("k", signal -> signal.events().forEach(event -> received.add(name)));
        a.cluster().membership().addLearner(id(name), cluster.address(name));
      }
      for (ReplicatedStore store : cluster.all()) {
        await().atMost(LONG).until(() -> store.cluster().members().size() == 5);
        assertThat(store.kv().get("k").utf8()).isEqualTo("1");
      }

      received.clear();
      a.kv().put("k", "2");
      await().atMost(LONG).until(() -> received.size() == 4);
      cluster.stop("b");
      cluster.stop("c");
      cluster.stop("d");
      a.kv().put("k", "3");
    }
  }

  @Test
  void change_badRequests_areRejected_S9_2() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      var membership = cluster.membership("a");
      MemberId b = id("b");
      assertThatExceptionOfType(InvalidArgumentException.class)
          .isThrownBy(() -> membership.addLearner(b, "nowhere"));
      assertThatExceptionOfType(MemberExistsException.class)
          .isThrownBy(() -> membership.addLearner(b, cluster.address("a")));
      assertThatExceptionOfType(MemberExistsException.class)
          .isThrownBy(() -> membership.addLearner(id("a"), "127.0.0.1:1"));
      assertThatExceptionOfType(MemberNotFoundException.class)
          .isThrownBy(() -> membership.promote(b));
      assertThatExceptionOfType(MemberNotFoundException.class)
          .isThrownBy(() -> membership.remove(b));
      assertThatExceptionOfType(MemberNotFoundException.class)
          .isThrownBy(() -> membership.changeAddress(b, "127.0.0.1:1"));
      assertThatExceptionOfType(NotLearnerException.class)
          .isThrownBy(() -> membership.promote(id("a")));
      assertThatExceptionOfType(QuorumAtRiskException.class)
          .isThrownBy(() -> membership.remove(id("a")));
    }
  }

  @Test
  void promote_learnerThatDoesNotRespond_isRejectedAndItStaysALearner_S9_5() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      var membership = cluster.membership("a");
      membership.addLearner(id("b"), cluster.address("b"));

      assertThatExceptionOfType(LearnerNotReadyException.class)
          .isThrownBy(() -> membership.promote(id("b")));
      assertThat(names(membership.list())).containsExactly("a", "b?");
      assertThat(names(membership.remove(id("b")))).containsExactly("a");
      cluster.get("a").kv().put("k", "still writable");
    }
  }

  @Test
  void remove_follower_stopsAndItsNameCannotBeReused_S9_2_S9_6() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String removed = cluster.others(leader).get(0);
      ReplicatedStore gone = cluster.get(removed);
      List<List<String>> received = new CopyOnWriteArrayList<>();
      gone.cluster().addMembershipListener(members -> received.add(names(members)));
      List<Member> after = cluster.membership(leader).remove(id(removed));

      assertThat(names(after)).hasSize(2).doesNotContain(removed);
      awaitStopped(gone, removed);
      await().untilAsserted(() -> assertThat(received).last().isEqualTo(names(after)));
      assertThatExceptionOfType(MemberRemovedException.class)
          .isThrownBy(() -> cluster.membership(leader).addLearner(id(removed), "127.0.0.1:1"));
      assertThatExceptionOfType(MemberRemovedException.class)
          .isThrownBy(() -> cluster.membership(leader).remove(id(removed)));
      cluster.get(leader).kv().put("k", "v");

      cluster.stop(removed);
      cluster.add(leader, "d");
      assertThat(cluster.get("d").kv().get("k").utf8()).isEqualTo("v");
    }
  }

  @Test
  void remove_leaderByItself_transfersAndStops_S9_6() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      ReplicatedStore old = cluster.get(leader);
      old.kv().put("k", "v");

      assertThat(names(old.cluster().membership().remove(id(leader))))
          .hasSize(2)
          .doesNotContain(leader);
      awaitStopped(old, leader);
      cluster.stop(leader);
      String next = cluster.leader();
      assertThat(cluster.get(next).kv().get("k").utf8()).isEqualTo("v");
    }
  }

  @Test
  void remove_memberNeededForQuorum_isRejected_S9_6() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String dead = cluster.others(leader).get(0);
      String other = cluster.others(leader).get(1);
      cluster.stop(dead);
      cluster.leader();
      var membership = cluster.membership(leader);

      assertThatExceptionOfType(QuorumAtRiskException.class)
          .isThrownBy(() -> membership.remove(id(other)))
          .matches(e -> e.silent().equals(java.util.Set.of(id(dead))) && e.quorum() == 2);
      assertThat(names(membership.list())).containsExactly("a", "b", "c");
      assertThat(names(membership.remove(id(dead)))).hasSize(2);
      cluster.get(other).kv().put("k", "v");
    }
  }

  @Test
  void replace_allMembersUnderWrites_nothingIsLost() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      cluster.leader();
      int count = 0;
      List<String> current = new CopyOnWriteArrayList<>(List.of("a", "b", "c"));
      for (String next : List.of("d", "e", "f")) {
        String lost = current.remove(0);
        cluster.stop(lost);
        cluster.start(next);
        String by = current.get(0);
        cluster
            .membership(by)
            .replace(id(lost), id(next), cluster.address(next), ChangingCluster.LONG);
        current.add(next);
        for (int i = 0; i < 50; i++) {
          cluster.get(by).kv().put("k" + count++, "v");
        }
      }

      assertThat(names(cluster.membership("f").list())).containsExactly("d", "e", "f");
      for (String member : List.of("d", "e", "f")) {
        assertThat(cluster.get(member).kv().range(KeyRange.prefix("k"), o -> o.countOnly()).count())
            .isEqualTo(count);
      }
      String leader = cluster.leader();
      cluster.stop(leader);
      String next = cluster.leader();
      cluster.get(next).kv().put("k", "elected by members that were added");
    }
  }

  @Test
  void changeAddress_memberMoves_resumesAtTheNewAddress_S9_7() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b", "c")) {
      String leader = cluster.leader();
      String moved = cluster.others(leader).get(0);
      cluster.stop(moved);
      cluster.get(leader).kv().put("k", "v");
      String address = cluster.newAddress(moved);

      assertThat(cluster.membership(leader).changeAddress(id(moved), address))
          .contains(new Member(id(moved), address, true));
      ReplicatedStore store = cluster.start(moved);
      assertThat(store.kv().get("k").utf8()).isEqualTo("v");
      assertThat(store.cluster().members()).contains(new Member(id(moved), address, true));
    }
  }

  @Test
  void open_afterChanges_usesTheReplicatedMembers() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a", "b")) {
      cluster.leader();
      cluster.add("a", "c");
      cluster.membership("c").remove(id("b"));
      cluster.stop("b");
      cluster.stop("a");
      cluster.stop("c");

      cluster.start("a");
      cluster.start("c");
      cluster.leader();
      assertThat(names(cluster.membership("a").list())).containsExactly("a", "c");
      cluster.get("c").kv().put("k", "v");
      // The configuration of b still lists it as an initial member.
      try {
        awaitStopped(cluster.start("b"), "b");
      } catch (MemberRemovedException e) { // b learned of its removal before open returned
        assertThat(e.member()).isEqualTo(id("b"));
      }
    }
  }

  @Test
  void add_memberOfAnotherCluster_getsNothingAndIsNotPromoted() {
    try (ChangingCluster cluster = new ChangingCluster(root, "a")) {
      cluster.get("a").kv().put("k", "v");
      ReplicatedStore outsider = cluster.startOutsider("b");

      assertThatExceptionOfType(LearnerNotReadyException.class)
          .isThrownBy(() ->
              cluster.membership("a").add(id("b"), cluster.address("b"), Duration.ofMillis(1)));
      assertThat(names(cluster.membership("a").list())).containsExactly("a", "b?");
      assertThat(outsider.kv().get("k", o -> o.serializable()).exists()).isFalse();
      assertThat(outsider.status().appliedIndex()).isZero();
      cluster.membership("a").remove(id("b"));
    }
  }

  /** The caller learns that the member is not a voter, although the request times out first. */
  @Test
  void add_memberThatDoesNotRespond_isNotReady() {
    try (ChangingCluster cluster = new ChangingCluster(root, Duration.ofSeconds(2), "a")) {
      cluster.start("b");
      cluster.freeze("b");

      assertThatExceptionOfType(LearnerNotReadyException.class)
          .isThrownBy(() ->
              cluster.membership("a").add(id("b"), cluster.address("b"), Duration.ofMillis(1)));
      cluster.heal();
    }
  }

  @Test
  void open_twoClustersWithOneNameInThisJvm_areIsolated(@TempDir Path otherRoot) {
    try (ChangingCluster one = new ChangingCluster(root, "a", "b");
        ChangingCluster other = one.twin(otherRoot)) {
      one.get("a").kv().put("k", "one");
      other.get("a").kv().put("k", "other");

      assertThat(one.get("b").kv().get("k").utf8()).isEqualTo("one");
      assertThat(other.get("b").kv().get("k").utf8()).isEqualTo("other");
    }
  }
}
