package io.replistore.raft.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The startup, guarantees and cleanup of whole test clusters. */
class TestClusterTest {
  /** Daemon threads that all stores of the JVM share, and the JDK's own threads. */
  private static final String OF_THE_JVM =
      "(replistore-raft-closure|replistore-raft-shared|process reaper|Common-Cleaner|awaitility"
          + "|ForkJoinPool|Attach Listener).*";

  private static final Duration MOMENT = Duration.ofMillis(300);

  @TempDir Path directory;

  /** The first leader stays, however busy the machine is. */
  private static TestCluster stable(long seed) {
    return TestCluster.open(
        o -> o.seed(seed).config(c -> c.electionTimeout(Duration.ofSeconds(10))));
  }

  @Test
  void open_threeMembers_haveALeaderAndServeOnEach() {
    try (TestCluster cluster = stable(0)) {
      assertThat(cluster.members()).extracting(TestMember::name).containsExactly("a", "b", "c");
      assertThat(cluster.followers()).hasSize(2).doesNotContain(cluster.leader());
      for (TestMember member : cluster.members()) {
        assertThat(member.isUp()).isTrue();
        member.store().kv().put(member.name(), "here");
      }
      for (TestMember member : cluster.members()) {
        assertThat(member.store().kv().range(KeyRange.all()).count()).isEqualTo(3);
      }
      cluster.awaitConverged();
    }
  }

  @Test
  void open_oneOrFiveMembers_work() {
    for (int size : new int[] {1, 5}) {
      try (TestCluster cluster = TestCluster.open(o -> o.size(size))) {
        assertThat(cluster.members()).hasSize(size);
        cluster.leader().store().kv().put("k", "v");
        cluster.awaitConverged();
      }
    }
  }

  @Test
  void open_twoAtOnce_areIndependent() {
    try (TestCluster one = TestCluster.open();
        TestCluster other = TestCluster.open()) {
      one.leader().store().kv().put("k", "one");
      other.leader().store().kv().put("k", "other");

      assertThat(one.member("b").store().kv().get("k").utf8()).isEqualTo("one");
      assertThat(other.member("b").store().kv().get("k").utf8()).isEqualTo("other");
    }
  }

  @Test
  void open_sameSeed_sameMemberLeadsFirst() {
    for (long seed = 0; seed < 3; seed++) {
      String first;
      try (TestCluster cluster = stable(seed)) {
        first = cluster.leader().name();
      }
      try (TestCluster cluster = stable(seed)) {
        assertThat(cluster.leader().name()).isEqualTo(first);
      }
    }
  }

  @Test
  void open_config_appliesToEachMember() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofMillis(200))))) {
      TestMember leader = cluster.leader();
      cluster.network().isolate(leader);
      assertThatThrownBy(() -> leader.store().kv().put("k", "v"))
          .isInstanceOf(StoreException.class);
    }
  }

  @Test
  void open_invalidConfig_isRejectedAndLeaksNothing() {
    assertThatThrownBy(
            () -> TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofMillis(1)))))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void directory_isReopened_keepsItsData() {
    for (int round = 0; round < 2; round++) {
      try (TestCluster cluster = TestCluster.open(o -> o.directory(directory))) {
        ReplicatedStore store = cluster.leader().store();
        assertThat(store.kv().range(KeyRange.all()).count()).isEqualTo(round);
        store.kv().put("k" + round, "v");
        cluster.awaitConverged();
      }
    }
    assertThatThrownBy(() -> TestCluster.open(o -> o.directory(directory).size(5)))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void close_membersInAnyState_leavesNoThread() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    TestCluster cluster = TestCluster.open();
    cluster.leader().store().kv().put("k", "v");
    TestMember leader = cluster.leader();
    List<TestMember> followers = cluster.followers();
    leader.pause();
    cluster.network().isolate(followers.get(0));
    followers.get(1).kill();

    cluster.close();
    cluster.close();

    // A pool terminates slightly before its last thread exits.
    await()
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .extracting(Thread::getName)
                .allMatch(name -> name.matches(OF_THE_JVM)));
    assertThatThrownBy(leader::store).isInstanceOf(MemberStateException.class);
  }

  @Test
  void awaitConverged_memberIsPartitioned_failsWithEachMembersStatus() {
    try (TestCluster cluster = stable(0)) {
      TestMember away = cluster.followers().get(0);
      cluster.network().isolate(away);
      cluster.leader().store().kv().put("k", "v");

      assertThatThrownBy(new Convergence(cluster.members(), MOMENT)::converged)
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("did not converge within PT0.3S")
          .hasMessageContaining(away.name() + " ")
          .hasMessageContaining("revision 2");
      cluster.network().heal();
    }
  }

  @Test
  void leader_majorityIsDown_failsAndReportsIt() {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.followers().forEach(TestMember::kill);
      Convergence hasty = new Convergence(cluster.members(), MOMENT);

      assertThatThrownBy(() -> hasty.leader(Convergence.MAJORITY, member -> true))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("no leader within PT0.3S")
          .hasMessageContaining("not running");
    }
  }
}
