package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyValue;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers whose single requests fail or whose watcher lags, and what they leave behind. */
class QueueFaultTest extends ScriptedFixture {
  private final SharedQueue queue = store.coordination().queue("q");
  private final QueueConsumer consumer = recipes.queue("q").consumer();
  private final List<LossReason> losses = new ArrayList<>();

  private Claim claim(String value) {
    queue.add(value);
    Claim claim = consumer.poll().orElseThrow();
    claim.onLost(losses::add);
    return claim;
  }

  private Attempt<Optional<Claim>> take() {
    Attempt<Optional<Claim>> taking = Attempt.of(() -> consumer.take(LONG));
    taking.awaitWaiting();
    return taking;
  }

  private void completeElsewhere() {
    try (QueueConsumer other = queue.consumer()) {
      other.poll().orElseThrow().complete();
    }
  }

  private void assertCloses() {
    consumer.close();
    assertThat(keys("queue/q/line")).isEmpty();
    assertThat(keys("queue/q/claim")).isEmpty();
    assertNoLeaks();
  }

  @Test
  void take_fencedByRollbacks_joinsTheLineAndClaims() {
    script.before("txn.commit", this::moveFence);
    Attempt<Optional<Claim>> taking = take();
    assertThat(keys("queue/q/line")).hasSize(1);

    script.before("txn.commit", this::moveFence);
    queue.add("a");
    Claim claim = taking.value().orElseThrow();
    assertThat(script.count("async.txn")).as("extra requests to leave the line").isZero();
    claim.complete();
    assertCloses();
  }

  @Test
  void take_leaseIsGoneUndetected_reportsTheLostSession() {
    store.leases().revoke(defaultSession().lease());
    assertThatThrownBy(() -> consumer.take(LONG)).isInstanceOf(SessionLostException.class);
    queue.add("a");
    store.leases().revoke(defaultSession().lease());
    assertThatThrownBy(() -> consumer.take(LONG)).isInstanceOf(SessionLostException.class);
    consumer.poll().orElseThrow().complete();
    assertCloses();
  }

  @Test
  void take_interruptedBeforeADelayEnds_leavesNoTimer() {
    claim("a").release(Duration.ofHours(1));
    Attempt<Optional<Claim>> taking = take();
    taking.interrupt();
    assertThat(taking.failure()).isInstanceOf(UnavailableException.class);
    assertCloses();
  }

  @Test
  void take_threadInTheLineGivesUp_anotherThreadTakesAPlace() {
    Attempt<Optional<Claim>> first = take();
    Attempt<Optional<Claim>> second = take();
    List<KeyValue> line = keys("queue/q/line");
    assertThat(line).hasSize(1);

    first.interrupt();
    assertThat(first.failure()).isInstanceOf(UnavailableException.class);
    RecipeContract.eventually(() -> keys("queue/q/line").size() == 1);
    assertThat(keys("queue/q/line")).isNotEqualTo(line);
    queue.add("a");
    assertThat(second.value()).isPresent();
  }

  @Test
  void take_watcherFails_findsTheItemThatItMissed() {
    Attempt<Optional<Claim>> taking = take();
    script.holdSignals();
    queue.add("a");
    script.endWatchers(new WatchSignal.Closed(new NoLeaderException()));
    assertThat(taking.value()).isPresent();
  }

  @Test
  void claim_sessionEndsBeforeItsKeyIsDeleted_isLostAtOnce() {
    claim("a");
    registry.loseAll();
    assertThat(losses).containsExactly(LossReason.EXPIRED);
    consumer.close();
    assertNoLeaks();
  }

  @Test
  void complete_outcomeLostAndTheClaimDeleted_reportsTheLoss() {
    Claim claim = claim("a");
    script.reject("txn.commit", new IndeterminateException("lost"));
    script.before("txn.commit", () -> store.kv().delete(keys("queue/q/claim").get(0).key()));
    assertThatThrownBy(claim::complete).isInstanceOf(HoldLostException.class);
    assertCloses();
  }

  @Test
  void complete_inAnOutage_hasNoEffect_soTheCallerMayRelease() {
    Claim claim = claim("a");
    script.reject("txn.commit", new NoLeaderException());
    assertThatThrownBy(claim::complete).isInstanceOf(NoLeaderException.class);
    clock.advance(BACKOFF.multipliedBy(3));
    assertThat(claim.isHeld()).isTrue();

    claim.release();
    claim.close();

    clock.advance(BACKOFF.multipliedBy(3));
    assertThat(queue.size()).isOne();
    assertCloses();
  }

  @Test
  void complete_outcomeIsUnknown_theCallerMayRelease() {
    Claim claim = claim("a");
    Runnable late = script.delayRequest("txn.commit");
    script.reject("txn.commit", new NoLeaderException());
    assertThatThrownBy(claim::complete).isInstanceOf(IndeterminateException.class);

    claim.release();
    late.run();

    assertThat(queue.size()).isOne();
    assertCloses();
  }

  @Test
  void backgroundCompletion_findsTheClaimLost_keepsTheBound() {
    SharedQueue bounded = recipes.queue("q", o -> o.sizeMax(2));
    bounded.add("a");
    Claim claim = consumer.poll().orElseThrow();
    QueueAddition addition = bounded.addition("late");
    completeAsAWorker(claim);
    script.holdSignals();
    store.kv().delete(keys("queue/q/claim").get(0).key());
    clock.advance(BACKOFF);
    script.deliverSignals();

    bounded.add("b");
    store
        .txn()
        .when(addition.guard().toArray(Compare[]::new))
        .then(addition.operations().toArray(Op[]::new))
        .commit();

    assertThat(queue.size()).isEqualTo(2);
  }

  @Test
  void close_afterAFailedCompletion_returnsTheItem_S12_2() {
    Claim claim = claim("a");
    script.reject("txn.commit", new NoLeaderException());
    assertThatThrownBy(claim::complete).isInstanceOf(NoLeaderException.class);

    claim.close();

    clock.advance(BACKOFF.multipliedBy(3));
    try (Claim again = consumer.poll().orElseThrow()) {
      assertThat(again.deliveries()).isEqualTo(2);
    }
    assertCloses();
  }

  /** The first attempt fails. */
  private void completeAsAWorker(Claim claim) {
    script.reject("async.txn", new NoLeaderException());
    ((StoreClaim) claim).finish();
    ((StoreClaim) claim).completeInBackground();
  }

  @Test
  void backgroundCompletion_fails_isRetried() {
    Claim claim = claim("a");
    script.reject("async.txn", new NoLeaderException());

    completeAsAWorker(claim);
    assertThat(keys("queue/q/claim")).hasSize(1);

    clock.advance(BACKOFF.multipliedBy(3));
    assertThat(queue.size()).isZero();
    claim.complete();
    assertThat(losses).isEmpty();
    assertCloses();
  }

  @Test
  void complete_isPendingWhenTheSessionEnds_reportsTheLoss() {
    Claim claim = claim("a");
    completeAsAWorker(claim);

    defaultSession().close();

    assertThat(losses).containsExactly(LossReason.CLOSED);
    assertThatThrownBy(claim::complete).isInstanceOf(HoldLostException.class);
    assertThat(queue.size()).isOne();
    assertCloses();
  }

  @Test
  void release_withoutSpaceForItsRecord_onlyDeletesTheClaim() {
    Claim claim = claim("a");
    script.reject("txn.commit", new NoSpaceException(2, 1));
    claim.release();
    assertThat(keys("queue/q/item").get(0).value().utf8()).isEqualTo("1");
    assertCloses();
  }

  @Test
  void close_twice_doesNotStopOtherConsumers() {
    QueueConsumer other = recipes.queue("q").consumer();
    assertThat(consumer.poll()).isEmpty();
    other.close();
    other.close();
    assertThat(store.metrics().watchers()).isOne();
    queue.add("a");
    assertThat(consumer.take(Duration.ZERO)).isPresent();
  }

  @Test
  void poll_sessionIsFull_isRejectedUntilAClaimEnds() {
    limitSessionTo(1);
    Claim claim = claim("a");
    assertThatThrownBy(consumer::poll).isInstanceOf(OverloadedException.class);
    claim.release();
    assertThat(consumer.poll()).isPresent();
  }

  @Test
  void poll_sessionEndsDuringTheListing_claimsNothing() {
    queue.add("a");
    script.before("kv.stream", registry::loseAll);
    assertThatThrownBy(consumer::poll).isInstanceOf(SessionLostException.class);
    assertCloses();
  }

  @Test
  void poll_compactedDuringTheListing_theNextCallSucceeds() {
    queue.add("a");
    script.before("kv.stream", this::compact);
    assertThatThrownBy(consumer::poll)
        .isInstanceOf(UnavailableException.class)
        .hasCauseInstanceOf(CompactedException.class);
    assertThat(consumer.poll()).isPresent();
  }

  @Test
  void poll_watcherLags_waitsForIt() {
    assertThat(consumer.poll()).isEmpty();
    script.holdSignals();
    queue.add("a");
    Attempt<Optional<Claim>> polling = Attempt.of(consumer::poll);
    polling.awaitWaiting();
    script.deliverSignals();
    polling.value().orElseThrow().complete();
    assertCloses();
  }

  @Test
  void peek_watcherStalls_failsInsteadOfReportingAnEmptyQueue() {
    assertThat(consumer.peek()).isEmpty();
    script.holdSignals();
    queue.add("a");
    Attempt<?> peeking = Attempt.of(consumer::peek);
    peeking.awaitWaiting();
    clock.advance(Duration.ofSeconds(5));
    assertThat(peeking.failure())
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("catch up");
  }

  @Test
  void poll_losesAnItemWhileTheWatcherLags_triesItOnlyOnce() {
    queue.add("a");
    queue.add("b");
    script.before(
        "txn.commit",
        () -> {
          script.holdSignals();
          completeElsewhere();
        });
    Claim claim = consumer.poll().orElseThrow();
    assertThat(claim.utf8()).isEqualTo("b");
    assertThat(claim.isHeld()).isTrue();
    assertThat(script.count("txn.commit")).isEqualTo(2);
    claim.complete();
    assertCloses();
  }

  @Test
  void poll_claimIsDeletedBeforeItsResponse_isLost() {
    script.after("txn.commit", () -> store.kv().delete(keys("queue/q/claim").get(0).key()));
    assertThat(claim("a").isHeld()).isFalse();
    assertThat(losses).containsExactly(LossReason.DELETED);
    assertCloses();
  }

  @Test
  void close_whileTheWatcherStarts_closesIt() {
    script.before("watch.watch", consumer::close);
    assertThatThrownBy(consumer::poll).isInstanceOf(IllegalStateException.class);
    assertNoLeaks();
  }

  @Test
  void close_duringAClaimThatFails_closesTheWatcherAfterIt() {
    queue.add("a");
    script.before(
        "txn.commit",
        () -> {
          consumer.close();
          throw new NoLeaderException();
        });
    assertThatThrownBy(consumer::poll).isInstanceOf(NoLeaderException.class);
    assertNoLeaks();
  }

  @Test
  void close_duringAClaimThatSucceeds_stillReportsItsLoss() {
    script.before("txn.commit", consumer::close);
    claim("a");
    store.kv().delete(keys("queue/q/claim").get(0).key());
    assertThat(losses).containsExactly(LossReason.DELETED);
    assertNoLeaks();
  }

  @Test
  void release_fails_isRetriedUntilItIsConfirmed() {
    Claim claim = claim("a");
    script.setHasLeader(false);
    script.reject("txn.commit", new NoLeaderException());
    script.reject("async.txn", new NoSpaceException(2, 1));
    claim.release();
    assertThat(keys("queue/q/claim")).hasSize(1);
    assertThat(defaultSession().gracePeriod().next()).hasMillis(1);

    clock.advance(LONG);
    assertThat(script.count("async.txn")).isEqualTo(2);
    assertThat(losses).isEmpty();
    assertCloses();
  }

  @Test
  void release_isPendingWhenTheSessionEnds_leavesNothing() {
    Claim claim = claim("a");
    script.reject("txn.commit", new NoLeaderException());
    script.reject("async.txn", new NoLeaderException());
    claim.release();
    defaultSession().close();
    assertThat(losses).isEmpty();
    assertCloses();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  void relisting_afterACompactionOrARepair_losesOnlyTheMissingClaims(long repairs) {
    Claim missing = claim("a");
    Claim kept = claim("b");
    script.holdSignals();
    store.kv().delete(keys("queue/q/claim").get(0).key());
    epoch.set(repairs);
    script.endWatchers(COMPACTED);
    assertThat(consumer.peek().orElseThrow().added()).isEqualTo(missing.added());
    assertThat(missing.isHeld()).isFalse();
    assertThat(kept.isHeld()).isTrue();
    assertThat(losses).containsExactly(LossReason.DELETED);
  }

  @Test
  void add_outcomeAndLookupFail_reportsBoth() {
    NoLeaderException outage = new NoLeaderException();
    script.loseResponse("txn.commit");
    script.reject("kv.get", outage);
    assertThatThrownBy(() -> recipes.queue("q").add("a"))
        .isInstanceOf(IndeterminateException.class)
        .hasSuppressedException(outage);
  }
}
