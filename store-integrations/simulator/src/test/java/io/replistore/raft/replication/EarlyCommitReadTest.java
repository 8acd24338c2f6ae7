package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.device.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads and lease requests see what a follower has committed before the leader. */
@Simulated(seeds = 1)
class EarlyCommitReadTest extends EarlyCommitFixture {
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

  private <T> List<CompletableFuture<T>> beginEverywhere(Function<ReplicatedStore, T> request) {
    return cluster.members().stream().map(member -> begin(member, request)).toList();
  }
}
