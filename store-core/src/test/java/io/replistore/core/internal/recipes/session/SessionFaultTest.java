package io.replistore.core.internal.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.ScriptedFixture;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Sessions whose grants, renewals and revocations fail or are late. */
class SessionFaultTest extends ScriptedFixture {
  private final SessionSource sessions =
      new Recipes.SharedSession(RecipeStores.of(script.view()), new Recipes(registry));

  private List<LeaseId> leases() {
    return store.leases().list().leases();
  }

  private LeaseId grantWithoutResponse() {
    script.loseResponse("leases.grant");
    assertThatThrownBy(recipes::openSession)
        .isExactlyInstanceOf(UnavailableException.class)
        .hasMessageContaining("safe to retry");
    return leases().get(0);
  }

  @Test
  void open_afterALostResponse_reusesTheLeaseOnceWithItsFullTtl() {
    LeaseId granted = grantWithoutResponse();
    clock.advance(TTL.minusSeconds(1));
    Session session = recipes.openSession();
    clock.advance(TTL);
    assertThat(session.isAlive()).isTrue();
    assertThat(leases()).containsExactly(granted);
    assertThat(recipes.openSession().lease()).isNotEqualTo(granted);
  }

  @Test
  void open_afterALostResponseAndAnOutage_stillReusesTheLease() {
    LeaseId granted = grantWithoutResponse();
    script.reject("leases.grant", new NoLeaderException());
    assertThatThrownBy(recipes::openSession).isInstanceOf(NoLeaderException.class);
    assertThat(recipes.openSession().lease()).isEqualTo(granted);
  }

  @Test
  void open_afterALostResponseForAnotherTtl_grantsANewLease() {
    LeaseId granted = grantWithoutResponse();
    Session session = recipes.openSession(o -> o.ttl(LONG));
    assertThat(session.ttl()).isEqualTo(LONG);
    assertThat(session.lease()).isNotEqualTo(granted);
  }

  @Test
  void open_reusedLeaseExpiresMeanwhile_grantsANewOne() {
    LeaseId granted = grantWithoutResponse();
    script.before("leases.keepAlive", () -> store.leases().revoke(granted));
    assertThat(recipes.openSession().lease()).isNotEqualTo(granted).isIn(leases());
  }

  @Test
  void openLater_afterALostResponse_reusesTheLease() {
    script.loseResponse("async.leases.grant");
    assertThat(failureOf(registry.openLater(RecipeStores.of(script.view()), registry.defaults())))
        .isExactlyInstanceOf(UnavailableException.class);
    BoundSession session =
        resultOf(registry.openLater(RecipeStores.of(script.view()), registry.defaults()));
    assertThat(leases()).containsExactly(session.lease());
  }

  @Test
  void open_storeClosesMeanwhile_failsAndLeavesNoTimer() {
    script.after("leases.grant", registry::close);
    assertThatThrownBy(recipes::openSession).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(sessions::checkUsable).isInstanceOf(StoreClosedException.class);
    assertThat(ticker.scheduled()).isZero();
  }

  private Attempt<BoundSession> awaitDefaultSession() {
    Attempt<BoundSession> caller = Attempt.of(() -> sessions.now(Deadline.after(LONG, clock)));
    caller.awaitWaiting();
    return caller;
  }

  @Test
  void defaultSession_grantTimesOutBeforeTheCaller_isRetried() {
    CompletableFuture<Void> response = script.delayResponse("async.leases.grant");
    Attempt<BoundSession> caller = awaitDefaultSession();
    response.completeExceptionally(new IndeterminateException("timed out"));
    assertThat(List.of(caller.value().lease())).isEqualTo(leases());
  }

  @Test
  void defaultSession_grantIsRejected_isNotRetried() {
    CompletableFuture<Void> response = script.delayResponse("async.leases.grant");
    Attempt<BoundSession> caller = awaitDefaultSession();
    response.completeExceptionally(new NoSpaceException(2, 1));
    assertThat(caller.failure()).isInstanceOf(NoSpaceException.class);
  }

  @Test
  void defaultSession_grantNeverResponds_failsAtTheDeadline() {
    var _ = script.delayResponse("async.leases.grant");
    Attempt<BoundSession> caller = awaitDefaultSession();
    clock.advance(LONG);
    assertThat(caller.failure()).isInstanceOf(DeadlineExceededException.class);
  }

  @Test
  void renewal_notPermitted_isRetried() {
    Session session = recipes.openSession();
    script.reject("async.leases.keepAlive", new NotPermittedException("keepAlive", "a role"));
    clock.advance(LONG);
    assertThat(session.isAlive()).isTrue();
    assertThat(ticker.scheduled()).isEqualTo(2);
  }

  @Test
  void memberStalls_forATtl_losesAndRevokesASessionWithoutAMargin() {
    Session session = recipes.openSession(o -> o.safetyMargin(Duration.ZERO));
    stall = () -> Duration.ofNanos(clock.nanos());
    clock.advance(TTL.minusNanos(1));
    assertThat(session.isAlive()).isTrue();
    clock.advance(Duration.ofNanos(1));
    assertThat(session.lossReason()).contains(LossReason.UNCONFIRMED);
    assertThat(leases()).isEmpty();
  }

  @Test
  void memberStalls_forTwoThirdsOfATtl_keepsTheSession() {
    Session session = recipes.openSession();
    stall = () -> Duration.ofNanos(clock.nanos());
    clock.advance(TTL.multipliedBy(2).dividedBy(3));
    stall = () -> Duration.ZERO;
    clock.advance(TTL);
    assertThat(session.isAlive()).isTrue();
  }

  @Test
  void loseAll_endsEverySessionAndItsTimers() {
    BoundSession shared = defaultSession();
    Session own = recipes.openSession();
    registry.loseAll();
    assertThat(own.lossReason()).contains(LossReason.EXPIRED);
    assertThatThrownBy(shared::checkUsable).isInstanceOf(SessionLostException.class);
    assertThat(ticker.scheduled()).isZero();
  }

  @Test
  void close_whileATimerIsBeingSet_cancelsIt() {
    ticker.duringNextSchedule(registry::loseAll);
    assertThat(recipes.openSession().isAlive()).isFalse();
    ticker.duringNextSchedule(() -> ticker.duringNextSchedule(registry::loseAll));
    assertThat(recipes.openSession().isAlive()).isFalse();
    assertThat(ticker.scheduled()).isZero();
  }

  /** After a slow grant, the first renewal is due at once. */
  @Test
  void renewal_firesBeforeItsTimerIsStored_keepsRenewing() {
    ticker.beforeNextScheduleReturns(() -> clock.advance(Duration.ofSeconds(5)));
    Session session = recipes.openSession();

    clock.advance(Duration.ofMinutes(1));

    assertThat(session.isAlive()).isTrue();
  }

  @Test
  void leaseNotFound_endsTheSessionBeforeItsNextRenewal() {
    BoundSession session = defaultSession();
    store.leases().revoke(session.lease());
    assertThat(session.leaseNotFound().reason()).isEqualTo(LossReason.EXPIRED);
    assertThat(session.isAlive()).isFalse();
  }

  @Test
  void close_revocationFails_isRetriedInTheBackground() {
    script.reject("leases.revoke", new NoLeaderException());
    recipes.openSession().close();
    assertThat(leases()).isEmpty();
  }

  @Test
  void close_duringAnOutage_revokesUntilTheStoreResponds_S8_16() {
    Session session = recipes.openSession();
    script.reject("leases.revoke", new NoLeaderException());
    script.reject("async.leases.revoke", new NoLeaderException());
    script.reject("async.leases.revoke", new IndeterminateException("timed out"));
    session.close();
    assertThat(leases()).containsExactly(session.lease());

    clock.advance(Duration.ofSeconds(1));

    assertThat(leases()).isEmpty();
    assertThat(ticker.scheduled()).isZero();
  }

  @Test
  void revocation_isRejectedPermanently_isNotRetried() {
    script.reject("leases.revoke", new NoLeaderException());
    script.reject("async.leases.revoke", new StoreClosedException());
    recipes.openSession().close();
    assertThat(ticker.scheduled()).isZero();
  }

  @Test
  void storeClose_whileRevocationsWait_leavesNoTimer() {
    script.reject("async.leases.revoke", new NoLeaderException());
    registry.revokeOrphan(LeaseId.of(7), Duration.ZERO);
    registry.revokeOrphan(LeaseId.of(8), LONG);
    assertThat(ticker.scheduled()).isEqualTo(2);

    registry.close();
    registry.revokeOrphan(LeaseId.of(9), LONG);

    assertThat(ticker.scheduled()).isZero();
  }

  @Test
  void close_timesOutWithoutALeader_laterOnesDoNotWaitUntilThereIsOne() {
    script.setHasLeader(false);
    assertThat(registry.gracePeriod().next()).hasSeconds(2);
    script.reject("leases.revoke", new NoLeaderException());
    recipes.openSession().close();
    assertThat(registry.gracePeriod().next()).hasMillis(1);
    script.setHasLeader(true);
    assertThat(registry.gracePeriod().next()).hasSeconds(2);
  }

  @Test
  void storeClose_interrupted_keepsTheFlag() {
    Session session = recipes.openSession();
    var _ = script.delayResponse("async.leases.revoke");
    Thread.currentThread().interrupt();
    registry.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(session.lossReason()).contains(LossReason.STORE_CLOSED);
  }

  @Test
  void revocation_failsUnlessTheLeaseIsGone() {
    Revocation revocation = new Revocation(script.view().async(), LeaseId.of(7));
    script.reject("async.leases.revoke", new NoLeaderException());
    assertThat(failureOf(revocation.send())).isInstanceOf(NoLeaderException.class);
    assertThat(revocation.send()).isCompleted();
  }

  @Test
  void undo_fails_isRepeatedUntilItIsConfirmed() {
    store.kv().put("k", "");
    script.reject("async.txn", new NoLeaderException());
    PendingDeletion.undo(defaultSession(), Op.delete("k"));
    clock.advance(LONG);
    assertThat(store.kv().get("k").exists()).isFalse();
    assertThat(script.count("async.txn")).isEqualTo(2);
    assertNoLeaks();
  }

  @Test
  void undo_sessionHasEnded_sendsNothing() {
    BoundSession session = defaultSession();
    session.close();
    PendingDeletion.undo(session, Op.delete("k"));
    assertThat(script.count("async.txn")).isZero();
  }

  @Test
  void close_twice_revokesOnce() {
    Session session = recipes.openSession();
    session.close();
    session.close();
    assertThat(script.count("leases.revoke")).isOne();
  }

  @Test
  void storeClose_endsThePausesOfRecipes() {
    AtomicBoolean hasEnded = new AtomicBoolean();
    registry.pauses().after(LONG, () -> hasEnded.set(true));
    registry.close();
    assertThat(hasEnded).isTrue();
  }

  @Test
  void lossListener_runsOnTheListenerThreads() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    listeners = tasks::add;
    List<LossReason> losses = new ArrayList<>();
    recipes.openSession().onLost(losses::add);
    registry.loseAll();
    assertThat(losses).isEmpty();
    tasks.remove().run();
    assertThat(losses).containsExactly(LossReason.EXPIRED);
  }

  @Test
  void blockingTask_eitherPoolIsBusy_runsOnceOnTheOther() {
    List<Runnable> queued = new ArrayList<>();
    AtomicInteger runs = new AtomicInteger();
    TestContexts.of(queued::add, Runnable::run, Runnable::run, clock)
        .runBlocking(runs::incrementAndGet);
    TestContexts.of(Runnable::run, Runnable::run, queued::add, clock)
        .runBlocking(runs::incrementAndGet);
    assertThat(runs).hasValue(2);
    queued.forEach(Runnable::run);
    assertThat(runs).hasValue(2);
  }
}
