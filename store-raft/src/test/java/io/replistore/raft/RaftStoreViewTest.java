package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.LiveView.State;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Views, namespaces and automatic compaction in a cluster. */
class RaftStoreViewTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final KeyRange RANGE = KeyRange.prefix("/a/");

  private static TestCluster open() {
    return TestCluster.open(o -> o.config(c -> c.requestTimeout(TIMEOUT)));
  }

  @Test
  void views_onEveryMember_surviveALeaderChange() {
    try (TestCluster cluster = open()) {
      TestMember first = cluster.leader();
      first.store().kv().put("/a/1", "x");
      List<LiveView> views = new ArrayList<>();
      for (TestMember member : cluster.followers()) {
        views.add(member.store().watch().view(RANGE));
      }
      LiveView onLeader = first.store().watch().view(RANGE);
      assertThat(onLeader.ready()).succeedsWithin(TIMEOUT);
      first.stop();
      assertThat(onLeader.state()).isEqualTo(State.CLOSED);
      assertThat(onLeader.get("/a/1")).isPresent();
      Revision written = cluster.leader().store().kv().put("/a/2", "y").revision();

      for (LiveView view : views) {
        assertThat(view.await(written)).succeedsWithin(TIMEOUT);
        assertThat(view.snapshot()).extracting(KeyValue::keyUtf8).containsExactly("/a/1", "/a/2");
      }
    }
  }

  @Test
  void view_withoutALeader_startsAfterTheElection() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofMillis(200))))) {
      cluster.members().forEach(TestMember::kill);
      LiveView view = cluster.member("a").restart().watch().view(RANGE);
      await().atMost(TIMEOUT).until(() -> view.failure().isPresent());
      assertThat(view.state()).isEqualTo(State.STARTING);
      assertThat(view.ready()).isNotDone();

      cluster.member("b").restart();
      cluster.member("c").restart();

      assertThat(view.ready()).succeedsWithin(TIMEOUT);
      assertThat(view.state()).isEqualTo(State.LIVE);
      assertThat(view.failure()).isEmpty();
    }
  }

  /** S7_12. */
  @Test
  void watch_onAMemberWithoutAQuorum_servesWhatItHasApplied() {
    try (TestCluster cluster = open()) {
      Revision written = cluster.leader().store().kv().put("/a/1", "x").revision();
      ReplicatedStore last = cluster.member("c").store();
      LiveView view = last.watch().view(RANGE);
      assertThat(view.await(written)).succeedsWithin(TIMEOUT);
      cluster.member("a").kill();
      cluster.member("b").kill();
      List<String> seen = new CopyOnWriteArrayList<>();
      last.watch()
          .watch(
              RANGE,
              o -> o.from(Revision.ZERO),
              signal -> signal.events().forEach(event -> seen.add(event.key().utf8())));

      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(seen).containsExactly("/a/1"));
      assertThat(view.state()).isEqualTo(State.LIVE);
      assertThat(view.get("/a/1")).isPresent();
    }
  }

  @Test
  void autoCompaction_isIdenticalOnAllMembers_alsoAfterALeaderChange() {
    AutoCompaction rule = AutoCompaction.keepFor(Duration.ofMillis(300));
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.autoCompaction(rule).requestTimeout(TIMEOUT)))) {
      awaitCompactionOf(cluster);
      cluster.leader().stop();
      awaitCompactionOf(cluster);
    }
  }

  /**
   * The leader's rejection of a lease with keys outside the namespace reaches the requesting
   * member.
   */
  @Test
  void namespaces_onEveryMember_shareTheSameKeys() {
    try (TestCluster cluster = open()) {
      ReplicatedStore leader = cluster.leader().store();
      LeaseId lease = leader.leases().grant(TIMEOUT).id();
      leader.kv().put("/b", "outside", o -> o.lease(lease));
      int number = 0;
      for (ReplicatedStore member : stores(cluster)) {
        ReplicatedStore part = member.namespace("/a/");
        part.kv().put(Integer.toString(number++), "x", o -> o.lease(lease));

        assertThat(part.kv().range(KeyRange.all()).count()).isEqualTo(number);
        assertThat(part.leases().timeToLive(lease).keys()).hasSize(number);
        assertThat(part.leases().timeToLiveWithoutKeys(lease).keys()).isEmpty();
        assertThatThrownBy(() -> part.leases().revoke(lease))
            .isInstanceOf(NotPermittedException.class);
        assertThatThrownBy(() -> member.leases().revoke(lease, RANGE))
            .isInstanceOfSatisfying(
                LeaseKeysOutsideException.class, e -> assertThat(e.within()).isEqualTo(RANGE));
        assertThatThrownBy(() -> part.readOnly().kv().put("0", "y"))
            .isInstanceOf(NotPermittedException.class);
      }
      assertThat(leader.kv().range(RANGE).count()).isEqualTo(number);
    }
  }

  private static List<ReplicatedStore> stores(TestCluster cluster) {
    return cluster.members().stream().filter(TestMember::isUp).map(TestMember::store).toList();
  }

  private static void awaitCompactionOf(TestCluster cluster) {
    Revision written = cluster.leader().store().kv().put("/a/1", "x").revision();
    for (ReplicatedStore member : stores(cluster)) {
      await()
          .atMost(TIMEOUT)
          .until(() -> member.status().compactRevision().equals(Optional.of(written)));
      assertThat(member.kv().get("/a/1").exists()).isTrue();
    }
  }
}
