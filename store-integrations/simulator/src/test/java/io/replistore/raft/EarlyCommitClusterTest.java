package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchSignal;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.commit.WithheldPromises;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.StoreInternals;
import io.replistore.simulator.device.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test also fails if a member applies an entry that no majority has synced. */
@Simulated(seeds = 1)
class EarlyCommitClusterTest {
  private static final Duration DELAY = Duration.ofMillis(30);
  private static final Duration ROUND_TRIP = DELAY.multipliedBy(2);

  /** Many round trips, but less than the election timeout. */
  private static final Duration LATE = Duration.ofMillis(400);

  private Simulation simulation;
  private SimulatedCluster cluster;
  private SimulatedMember leader;
  private SimulatedMember writer;

  /** The followers other than the writer. */
  private List<SimulatedMember> others;

  @BeforeEach
  void checkInvariants() {
    simulation = Simulation.current();
    simulation.checkInvariants();
  }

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
  void get_leaderLacksTheAcknowledgement_seesTheWriteOnEveryMember() {
    start(3);

    Revision written = commitEarly(store -> store.kv().put("k", "v").revision());

    assertThat(beginEverywhere(store -> store.kv().get("k").revision()))
        .extracting(CompletableFuture::join)
        .containsOnly(written);
  }

  @Test
  void keepAlive_leaderLacksTheAcknowledgementOfTheGrant_findsTheLease() {
    start(3);

    LeaseId lease = commitEarly(store -> store.leases().grant(Duration.ofMinutes(1)).id());

    assertThat(beginEverywhere(store -> store.leases().keepAlive(lease).id()))
        .extracting(CompletableFuture::join)
        .containsOnly(lease);
  }

  @Test
  void timeToLive_leaderLacksTheAcknowledgementOfTheGrant_findsTheLease() {
    start(3);

    LeaseId lease = commitEarly(store -> store.leases().grant(Duration.ofMinutes(1)).id());

    assertThat(beginEverywhere(store -> store.leases().timeToLive(lease).id()))
        .extracting(CompletableFuture::join)
        .containsOnly(lease);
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void get_forwardedPutIsBehindABacklog_doesNotWaitForIt(boolean isItselfLarge) {
    start(3);
    for (SimulatedMember member : cluster.members()) {
      World.current().fabric().link(leader.name(), member.name()).throttle(250_000);
    }
    var _ = (isItselfLarge ? writer : leader).store().async().kv().put("l", "v".repeat(1_000_000));
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    simulation.sleep(LATE);

    assertThat(timeOf(() -> leader.store().kv().get("k"))).isLessThan(LATE);
    put.join();
  }

  @Test
  void get_followersSyncSlowly_doesNotWaitForAPut() {
    start(3);
    slowDownSyncs(writer);
    slowDownSyncs(others.get(0));
    put();
    simulation.sleep(LATE);
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    simulation.sleep(DELAY.plusMillis(5));

    assertRoundTrips(1, timeOf(() -> leader.store().kv().get("k")));
    put.join();
  }

  /** A killed follower's connection closes at once, whereas a silent one needs a timeout. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void get_oneFollowerIsDownAndTheOtherOneStuck_isServed(boolean isSilent) {
    start(3);
    if (isSilent) {
      simulation.network().isolate(others.get(0));
      simulation.sleep(Duration.ofSeconds(1));
    } else {
      Internals.killProcess(others.get(0));
      simulation.sleep(ROUND_TRIP);
    }
    Internals.delaySyncs(writer, () -> Duration.ofSeconds(10));
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    simulation.sleep(ROUND_TRIP);

    assertThat(timeOf(() -> leader.store().kv().get("k"))).isLessThan(LATE);
    put.join();
  }

  /** One decline arrives so late that each member has started all the rounds that it may. */
  @Test
  void gets_waitBeforeTheFollowersDecline_areServed() {
    start(3);
    List.of(writer, others.get(0))
        .forEach(follower -> Internals.delaySyncs(follower, () -> Duration.ofSeconds(10)));
    simulation.network().delay(others.get(0), leader, LATE.multipliedBy(2), LATE.multipliedBy(2));
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    simulation.sleep(ROUND_TRIP);

    assertThat(beginEverywhere(store -> store.kv().get("k").exists()))
        .extracting(CompletableFuture::join)
        .containsOnly(false);
    put.join();
  }

  @Test
  void get_followersDeclineThePromise_isServedAndMissesNoAcknowledgedWrite() {
    start(3);
    Internals.delaySyncs(writer, () -> LATE.multipliedBy(4));
    Internals.delaySyncs(others.get(0), () -> LATE.multipliedBy(8));
    CompletableFuture<PutResult> put = begin(writer, store -> put());
    simulation.sleep(LATE.multipliedBy(3));

    assertRoundTrips(1, timeOf(() -> leader.store().kv().get("k")));

    simulation.network().delay(writer, leader, LATE, LATE);
    Revision written = put.join().revision();
    assertThat(leader.store().kv().get("k").revision()).isEqualTo(written);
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

  private void start(int voters) {
    start(voters, config -> config);
  }

  /** The writer is the nearest follower, so it syncs each entry before the others. */
  private void start(int voters, UnaryOperator<RaftStoreConfig.Builder> options) {
    cluster =
        simulation.cluster(o ->
            o.size(voters)
                .config(c -> c.electionTimeout(Duration.ofSeconds(1)))
                .config(c -> c.requestTimeout(Duration.ofSeconds(30)))
                .config(options));
    leader = cluster.leader();
    others = new ArrayList<>(cluster.members());
    others.remove(leader);
    writer = others.remove(0);
    setDistance(writer, DELAY);
    others.forEach(other -> setDistance(other, DELAY.plusMillis(4)));
    simulation.sleep(Duration.ofSeconds(2)); // Heartbeats negotiate the promises.
  }

  private void setDistance(SimulatedMember follower, Duration delay) {
    simulation.network().delay(leader, follower, delay, delay);
    simulation.network().delay(follower, leader, delay, delay);
  }

  private static void slowDownSyncs(SimulatedMember member) {
    Internals.delaySyncs(member, () -> LATE);
  }

  /** Returns long before the leader receives any acknowledgement of the write's entry. */
  private <T> T commitEarly(Function<ReplicatedStore, T> write) {
    slowDownSyncs(others.get(0));
    CompletableFuture<T> result = begin(writer, write);
    simulation.sleep(DELAY);
    simulation.network().delay(writer, leader, LATE, LATE);
    result.join();
    assertThat(progressOf(leader).committedIndex()).isLessThan(progressOf(writer).committedIndex());
    return result.join();
  }

  private PutResult put() {
    return writer.store().kv().put("k", "v");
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

  private static void assertRoundTrips(int count, Duration latency) {
    Duration least = ROUND_TRIP.multipliedBy(count);
    assertThat(latency).isBetween(least, least.plus(DELAY));
  }

  private static Duration median(Supplier<Duration> latency) {
    return Stream.generate(latency).limit(9).sorted().toList().get(4);
  }

  private Duration timeOf(Runnable request) {
    Duration began = simulation.elapsed();
    request.run();
    return simulation.elapsed().minus(began);
  }

  private void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      simulation.sleep(Duration.ofMillis(1));
    }
  }

  private <T> List<CompletableFuture<T>> beginEverywhere(Function<ReplicatedStore, T> request) {
    return cluster.members().stream().map(member -> begin(member, request)).toList();
  }

  private static <T> CompletableFuture<T> begin(
      SimulatedMember member, Function<ReplicatedStore, T> request) {
    return CompletableFuture.supplyAsync(
        () -> request.apply(member.store()), task -> new Thread(task).start());
  }

  private static MemberId idOf(SimulatedMember member) {
    return MemberId.of(member.name());
  }

  private static GuardedNode nodeOf(SimulatedMember member) {
    return StoreInternals.node(member.store()).node();
  }

  private static NodeProgress progressOf(SimulatedMember member) {
    return StoreInternals.node(member.store()).progress();
  }
}
