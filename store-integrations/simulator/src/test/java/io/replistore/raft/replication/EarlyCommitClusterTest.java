package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.kv.PutResult;
import io.replistore.api.watch.WatchSignal;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.commit.WithheldPromises;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.campaign.StoreInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a follower commits a write before the leader. */
@Simulated(seeds = 1)
class EarlyCommitClusterTest extends EarlyCommitFixture {
  @Test
  void put_onAFollower_takesOneRoundTrip() {
    start(3);

    assertPutAndLockTake(1);
  }

  @Test
  void put_syncsAreSlowButShorterThanARoundTrip_takesOneRoundTrip() {
    start(3);
    cluster.members().forEach(member -> Internals.delaySyncs(member, () -> Duration.ofMillis(22)));
    simulation.sleep(Duration.ofSeconds(15)); // The followers measure the new round trip.

    assertRoundTrips(1, median(() -> timeOf(this::put)));
  }

  /** The first puts are sent alone, and the others wait for those and then share a message. */
  @Test
  void puts_inOneMessage_getTheirOwnResultsBeforeTheLeaderCommits() {
    start(3);

    List<CompletableFuture<PutResult>> puts =
        IntStream.range(0, 20)
            .mapToObj(i -> writer.store().async().kv().put("k" + i, "v"))
            .toList();
    List<Revision> revisions = puts.stream().map(put -> put.join().revision()).toList();

    assertThat(progressOf(leader).committedIndex()).isLessThan(progressOf(writer).committedIndex());
    for (int i = 0; i < revisions.size(); i++) {
      assertThat(writer.store().kv().get("k" + i).find().orElseThrow().modRevision())
          .isEqualTo(revisions.get(i));
    }
  }

  /** 128 writes fill a batch, which the leader appends without waiting for its apply. */
  @Test
  void puts_leaderAppliesSlowly_areSlowedDownInsteadOfRejected() {
    start(3, config -> config.limits(StoreLimits.builder().pendingRequestsMax(400).build()));
    var _ =
        leader
            .store()
            .monitoring()
            .addTimingListener(
                new TimingListener() {
                  @Override
                  public void onLogStep(LogStep step, long nanos) {
                    if (step == LogStep.APPLY) {
                      simulation.sleep(LATE);
                    }
                  }
                });

    List<CompletableFuture<PutResult>> puts = new ArrayList<>();
    for (int i = 0; i < 1_500; i++) {
      if (i >= 300) {
        puts.get(i - 300).join();
      }
      puts.add(writer.store().async().kv().put("k", "v"));
    }
    puts.forEach(CompletableFuture::join);

    assertThat(writer.store().kv().get("k").find().orElseThrow().version()).isEqualTo(1_500);
  }

  @Test
  void put_twoVoters_takesOneRoundTrip() {
    start(2);

    assertPutAndLockTake(1);
  }

  @Test
  void put_fiveVoters_takesTwoRoundTrips() {
    start(5);

    assertPutAndLockTake(2);
  }

  @Test
  void put_leaderLeaseReads_takesTwoRoundTrips() {
    start(3, RaftStoreConfig.Builder::leaderLeaseReads);

    assertPutAndLockTake(2);
  }

  @Test
  void put_onALearner_takesTwoRoundTrips() {
    start(3);
    writer = cluster.join("learner", config -> config);
    leader.store().cluster().membership().addLearner(idOf(writer), writer.address());
    cluster.awaitHealthy();
    setDistance(writer, DELAY);

    assertPutAndLockTake(2);
  }

  /** The leader and the writer are a majority of the new voters, but not of the former ones. */
  @Test
  void put_duringAMembershipChange_takesTwoRoundTrips() {
    start(4);
    NodeProgress progress = progressOf(leader);
    CompletableFuture<?> removal =
        begin(leader, store -> store.cluster().membership().remove(idOf(others.get(0))));
    await(() -> !progress.log().getConfiguration(progress.lastIndex()).isStable());

    assertRoundTrips(2, timeOf(this::put));

    removal.join();
    assertPutAndLockTake(1);
  }

  @Test
  void put_promiseIsLost_takesTwoRoundTrips() {
    start(3);
    WithheldPromises lost = new WithheldPromises(StoreInternals.node(leader.store()));

    assertPutAndLockTake(2);
    assertThat(lost.isEmpty()).isFalse();
  }

  @Test
  void put_committedEarly_namesTheLeaderInItsHeader() {
    start(3);

    PutResult result = commitEarly(store -> store.kv().put("k", "v"));

    assertThat(result.header().member()).isEqualTo(idOf(leader));
    assertThat(result.header().term()).isEqualTo(leader.store().status().term());
  }

  @Test
  void put_onAFollower_reachesAListenerOnTheOtherFollowerInOneRoundTrip() {
    start(3);
    CompletableFuture<Duration> received = new CompletableFuture<>();
    try (var _ =
        others
            .get(0)
            .store()
            .watch()
            .key(
                "k",
                signal -> {
                  if (signal instanceof WatchSignal.Events) {
                    received.complete(simulation.elapsed());
                  }
                })) {
      Duration began = simulation.elapsed();

      put();

      assertRoundTrips(1, received.join().minus(began));
    }
  }

  @Test
  void put_onlyTheWriterHasSynced_waits() {
    start(3);
    slowDownSyncs(leader);
    slowDownSyncs(others.get(0));

    assertThat(timeOf(this::put)).isGreaterThan(LATE);
  }

  /** The get either waits for the entry or precedes it, if the followers decline first. */
  @Test
  void put_onlyTheLeaderHasSynced_waitsAndIsNotRead() {
    start(3);
    slowDownSyncs(writer);
    slowDownSyncs(others.get(0));
    Duration began = simulation.elapsed();
    CompletableFuture<Duration> put = begin(writer, store -> timeOf(this::put));
    simulation.sleep(ROUND_TRIP);

    if (others.get(0).store().kv().get("k").exists()) {
      assertThat(simulation.elapsed().minus(began)).isGreaterThan(LATE);
    }
    assertThat(put.join()).isGreaterThan(LATE);
  }

  @Test
  void put_firstAfterAnIdlePeriod_takesOneRoundTrip() {
    start(3);
    slowDownSyncs(writer);
    put();
    simulation.sleep(LATE.multipliedBy(2));
    Internals.delaySyncs(writer, () -> Duration.ZERO);
    simulation.sleep(Duration.ofSeconds(10));

    assertRoundTrips(1, timeOf(this::put));
  }

  /** The next leader puts another entry at the promised index, and is the last to sync that. */
  @Test
  void promise_ofAFormerLeader_commitsNoEntryOfTheNextOne() {
    start(3);
    List<SimulatedMember> followers = List.of(writer, others.get(0));
    WithheldPromises promises = new WithheldPromises(StoreInternals.node(leader.store()));
    followers.forEach(follower -> simulation.network().cut(leader, follower));
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    await(() -> !promises.isEmpty());
    leader.kill();
    for (SimulatedMember follower : followers) {
      GuardedNode node = nodeOf(follower);
      Internals.delaySyncs(follower, () -> node.leadingTerm() == 0 ? Duration.ZERO : LATE);
    }
    await(() -> followers.stream().anyMatch(follower -> nodeOf(follower).leadingTerm() != 0));

    followers.forEach(follower -> promises.deliverTo(nodeOf(follower)));

    assertThat(put.join().header().member()).isNotEqualTo(idOf(leader));
  }

  @Test
  void put_snapshotCoversItsEntry_returnsItsOutcome() {
    start(3, config -> config.snapshotEntries(10));
    NodeProgress progress = progressOf(leader);
    long index = progress.lastIndex() + 1;
    simulation.network().cut(leader, writer);
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    await(() -> progress.appliedIndex() >= index);
    Internals.reset(simulation.network(), leader, writer); // loses the entry
    Internals.reset(simulation.network(), writer, leader); // loses the response
    Revision written = leader.store().kv().get("k").revision();
    while (progress.log().getFirstLogIndex() <= index + 1) {
      leader.store().kv().put("filler", "");
    }

    simulation.network().heal();

    assertThat(put.join().revision()).isEqualTo(written);
    assertThat(writer.store().kv().get("k").find().orElseThrow().version()).isOne();
    assertThat(progressOf(writer).log().getFirstLogIndex()).isGreaterThan(index);
  }

  private Duration timeOfLock() {
    Duration began = simulation.elapsed();
    try (var _ = writer.store().coordination().lock("l").lock(Duration.ofSeconds(5))) {
      return simulation.elapsed().minus(began);
    }
  }

  private void assertPutAndLockTake(int roundTrips) {
    assertRoundTrips(roundTrips, median(() -> timeOf(this::put)));
    assertRoundTrips(roundTrips, median(this::timeOfLock));
  }

  private static Duration median(Supplier<Duration> latency) {
    return Stream.generate(latency).limit(9).sorted().toList().get(4);
  }

  private void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      simulation.sleep(Duration.ofMillis(1));
    }
  }

  private static MemberId idOf(SimulatedMember member) {
    return MemberId.of(member.name());
  }

  private static GuardedNode nodeOf(SimulatedMember member) {
    return StoreInternals.node(member.store()).node();
  }
}
