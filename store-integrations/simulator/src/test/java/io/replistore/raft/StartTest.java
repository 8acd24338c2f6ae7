package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.view.LiveView;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member knows when {@code open} returns, and how long that takes. */
@Simulated(seeds = 1)
@NeedsProcesses
class StartTest {
  /** The search for a leader, and the simulator's stalls. */
  private static final Duration WITHOUT_LEADER = Duration.ofMillis(1_800);

  private final Map<String, Revision> openedAt = new HashMap<>();
  private UnaryOperator<RaftStoreConfig.Builder> options = UnaryOperator.identity();
  private Simulation simulation;
  private SimulatedCluster cluster;
  private SimulatedMember leader;
  private SimulatedMember follower;
  private SimulatedMember other;

  @BeforeEach
  void open() {
    simulation = Simulation.current();
    simulation.checkInvariants();
    cluster =
        simulation.cluster(o ->
            o.config(config -> options.apply(config))
                .application(
                    store -> openedAt.put(store.cluster().self().name(), revisionOf(store))));
    List<SimulatedMember> followers = new ArrayList<>(cluster.members());
    leader = cluster.leader();
    followers.remove(leader);
    follower = followers.get(0);
    other = followers.get(1);
    simulation.sleep(Duration.ofSeconds(5)); // The bootstrap ends with a flush.
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void besideALeader_opensWithEveryAcknowledgedWrite(boolean losesDisk) {
    follower.stop();
    if (losesDisk) {
      follower.disk().lose();
    }
    Revision written = write(100);

    assertThat(restart(follower)).isLessThan(Duration.ofSeconds(5));

    assertThat(openedAt.get(follower.name())).isEqualTo(written);
  }

  @Test
  void leaderIsOutOfReach_butAFollowerReportsIt_opensAtTheLimit() {
    follower.stop();
    Revision written = write(10);
    simulation.network().cut(leader, follower);
    options = config -> config.catchUpTimeout(Duration.ofSeconds(4));

    assertThat(restart(follower)).isBetween(Duration.ofSeconds(4), Duration.ofSeconds(5));

    assertThat(openedAt.get(follower.name())).isLessThan(written);
  }

  @Test
  void alone_viewLoadsLocalData_butIsNotReady_S9_11() {
    follower.call(() -> follower.store().kv().put("/flags/dry-run", "true"));
    cluster.members().forEach(SimulatedMember::stop);
    restart(follower);

    LiveView view = follower.call(() -> follower.store().watch().view(KeyRange.prefix("/flags/")));

    assertThat(follower.call(() -> view.get("/flags/dry-run"))).isPresent();
    assertThat(follower.call(() -> view.ready().isDone())).isFalse();
    assertThat(follower.call(() -> isDryRun(follower))).isTrue();
  }

  @Test
  void withoutDataOrQuorum_viewThrowsAndConfigurationWaits_S9_12() {
    follower.call(() -> follower.store().kv().put("/flags/dry-run", "true"));
    cluster.members().forEach(SimulatedMember::stop);
    follower.disk().lose();
    restart(leader);
    restart(follower);
    CompletableFuture<Boolean> dryRun = new CompletableFuture<>();
    follower.call(() -> Thread.ofPlatform().start(() -> dryRun.complete(isDryRun(follower))));
    LiveView view = follower.call(() -> follower.store().watch().view(KeyRange.prefix("/flags/")));

    Duration began = simulation.elapsed();
    for (int i = 0; i < 4; i++) {
      assertThat(follower.call(() -> catchThrowable(view::snapshot)))
          .isInstanceOf(UnavailableException.class);
    }
    assertThat(simulation.elapsed().minus(began))
        .isBetween(Duration.ofSeconds(4), Duration.ofSeconds(7));
    simulation.sleep(Duration.ofSeconds(20));
    assertThat(dryRun).isNotDone();

    restart(other);
    simulation.sleep(Duration.ofSeconds(20));
    assertThat(dryRun).isCompletedWithValue(true);
  }

  @Test
  void firstInitialMember_knowsOfNoCluster_usesTheDefaults_S9_12() {
    cluster.members().forEach(SimulatedMember::stop);
    follower.disk().lose();
    restart(follower);

    assertThat(follower.call(() -> isDryRun(follower))).isFalse();
  }

  private static boolean isDryRun(SimulatedMember member) {
    return member
        .store()
        .coordination()
        .config("/flags/", values -> values.flag("dry-run", false))
        .value();
  }

  @Test
  void limitIsZero_waitsForNoPeer() {
    follower.stop();
    simulation.network().isolate(follower);
    options = config -> config.catchUpTimeout(Duration.ZERO);

    assertThat(restart(follower)).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void peersAreSilent_opensAfterASecond() {
    follower.stop();
    simulation.network().isolate(follower);

    assertThat(restart(follower)).isLessThan(WITHOUT_LEADER);
  }

  @Test
  void memberCompletesTheQuorum_opensWithTheWritesOfItsPeer() {
    follower.stop();
    Revision written = write(10);
    leader.stop();
    simulation.sleep(Duration.ofSeconds(10));

    assertThat(restart(follower)).isLessThan(WITHOUT_LEADER);

    assertThat(openedAt.get(follower.name())).isEqualTo(written);
  }

  @Test
  void allAreKilled_aMemberReopensAloneWithWhatItHadApplied() {
    Revision written = write(100);
    simulation.sleep(Duration.ofMillis(200));
    cluster.members().forEach(member -> Internals.crash(member, false));

    assertThat(restart(follower)).isLessThan(WITHOUT_LEADER);

    assertThat(openedAt.get(follower.name())).isEqualTo(written);
  }

  @Simulated(seeds = 4)
  void allLosePower_aMemberLacksOnlyTheLastSeconds() {
    Revision written = write(100);
    simulation.sleep(Duration.ofSeconds(5));
    write(10);
    cluster.members().forEach(member -> Internals.crash(member, true));

    restart(follower);

    assertThat(openedAt.get(follower.name())).isGreaterThanOrEqualTo(written);
  }

  @Test
  void logEndsInEntriesThatWereNeverCommitted_theyAreNotReplayed() {
    Revision written = write(10);
    simulation.network().isolate(leader);
    var _ = leader.call(() -> leader.store().async().kv().put("lost", "never committed"));
    simulation.sleep(Duration.ofMillis(200));
    Internals.crash(leader, false);

    restart(leader);

    assertThat(openedAt.get(leader.name())).isEqualTo(written);
    other.call(() -> other.store().kv().put("kept", "committed"));
    cluster.heal();
    cluster.awaitHealthy();
    assertThat(leader.call(() -> leader.store().kv().get("lost").exists())).isFalse();
  }

  /**
   * The member applies the next leader's entries from memory, while its disk keeps the old tail.
   */
  @Test
  void markIsNewerThanAnUntruncatedLog_theTailIsNotReplayed() {
    Revision written = write(10);
    simulation.sleep(Duration.ofSeconds(3)); // After the sync of the marks, only the log syncs.
    long committed = lastIndexOf(leader);
    simulation.network().isolate(leader);
    appendInVain();
    // The truncation will wait behind this sync.
    Internals.delaySyncs(leader, () -> Duration.ofHours(1));
    appendInVain();
    Internals.endSyncDelays(leader);
    simulation.sleep(Duration.ofSeconds(3));
    Revision kept = other.call(() -> other.store().kv().put("kept", "committed").revision());
    simulation.network().heal();
    // The response to a read commits entries that the log has not stored yet.
    assertThat(leader.call(() -> leader.store().kv().get("kept").revision())).isEqualTo(kept);
    Internals.crash(leader, false);
    simulation.network().isolate(leader);

    restart(leader);

    assertThat(lastIndexOf(leader)).isGreaterThan(committed);
    assertThat(openedAt.get(leader.name())).isEqualTo(written);
    cluster.heal();
    cluster.awaitHealthy();
    assertThat(leader.call(() -> leader.store().kv().get("lost").exists())).isFalse();
  }

  /** The value fills a batch, so it waits for no earlier entry. The timeout prevents a retry. */
  private void appendInVain() {
    Bytes value = Bytes.of(new byte[128 << 10]);
    Duration timeout = Duration.ofMillis(100);
    assertThatExceptionOfType(IndeterminateException.class)
        .isThrownBy(
            () -> leader.store().kv().put(Bytes.utf8("lost"), value, o -> o.timeout(timeout)));
  }

  private static long lastIndexOf(SimulatedMember member) {
    return member.call(() -> member.store().metrics().log().lastIndex());
  }

  private Revision write(int count) {
    Revision last = Revision.ZERO;
    for (int i = 0; i < count; i++) {
      last = leader.call(() -> leader.store().kv().put("key", "value").revision());
    }
    return last;
  }

  /** Returns how long {@code member} took to open. */
  private Duration restart(SimulatedMember member) {
    Duration began = simulation.elapsed();
    openedAt.remove(member.name());
    member.restart();
    while (!openedAt.containsKey(member.name())) {
      simulation.sleep(Duration.ofMillis(10));
    }
    return simulation.elapsed().minus(began);
  }

  private static Revision revisionOf(ReplicatedStore store) {
    return store.status().revision();
  }
}
