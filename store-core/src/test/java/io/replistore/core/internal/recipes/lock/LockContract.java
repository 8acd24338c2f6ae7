package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Revision;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.RecipeContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The guarantees of locks, on any store. */
public abstract class LockContract extends RecipeContract {
  private static final Duration SHORT = Duration.ofMillis(50);

  private FencedLock lock() {
    return recipes().lock("l");
  }

  private Attempt<HeldLock> waiter(FencedLock lock, int place) {
    Attempt<HeldLock> attempt = Attempt.of(() -> lock.lock(LONG));
    awaitQueue("lock/l", place);
    return attempt;
  }

  @Test
  void lock_free_isHeldUntilClosed() {
    HeldLock held = lock().lock(LONG);
    assertThat(held.name()).isEqualTo("l");
    assertThat(held.isHeld()).isTrue();
    assertThat(held.token().value()).isEqualTo(queue("lock/l").get(0).createRevision().value());
    assertThat(held).hasToString("l with token " + held.token());
    assertThat(canWrite(held)).isTrue();

    held.close();
    held.close();

    assertLost(held);
    assertThat(queue("lock/l")).isEmpty();
  }

  @Test
  void lock_held_waitersAcquireInFifoOrder() {
    List<HeldLock> order = new ArrayList<>();
    List<Attempt<HeldLock>> waiters = new ArrayList<>();
    HeldLock first = lock().lock(LONG);
    for (int i = 0; i < 4; i++) {
      waiters.add(waiter(lock(), i + 2));
    }

    HeldLock last = first;
    for (Attempt<HeldLock> waiter : waiters) {
      assertThat(waiters.subList(waiters.indexOf(waiter), 4)).allMatch(Attempt::isWaiting);
      last.close();
      last = waiter.value();
      order.add(last);
    }

    assertThat(order).extracting(HeldLock::token).isSorted().doesNotHaveDuplicates();
    assertThat(first.token()).isLessThan(order.get(0).token());
    last.close();
  }

  @Test
  void lock_middleWaiterLeaves_itsSuccessorKeepsWaiting() {
    HeldLock first = lock().lock(LONG);
    Attempt<HeldLock> second = waiter(lock(), 2);
    Attempt<HeldLock> third = waiter(lock(), 3);

    second.interrupt();
    assertThat(second.failure()).isInstanceOf(UnavailableException.class);
    awaitQueue("lock/l", 2);
    assertThat(third.isWaiting()).isTrue();
    first.close();

    third.value().close();
  }

  @Test
  void lock_timeout_reportsTheHolderAndLeavesNothing() {
    HeldLock first = lock().lock(LONG);
    LeaseId holder = queue("lock/l").get(0).lease();
    Attempt<HeldLock> second = Attempt.of(() -> lock().lock(SHORT));
    awaitQueueOrEnd(second);

    letPass(SHORT);

    assertThat(second.failure())
        .isInstanceOfSatisfying(
            AcquireTimeoutException.class, e -> assertThat(e.holder()).contains(holder))
        .hasMessageContaining("lock l was not acquired within 50 ms")
        .hasMessageContainingAll(
            "by instance \"" + store().cluster().self().name(), "token " + first.token())
        .hasMessageContaining(holder.toString());
    awaitQueue("lock/l", 1);
    assertThat(first.isHeld()).isTrue();
    first.close();
  }

  private void awaitQueueOrEnd(Attempt<HeldLock> attempt) {
    eventually(() -> !attempt.isWaiting() || queue("lock/l").size() == 2);
  }

  @Test
  void lock_interrupted_throwsWithTheFlagSetAndLeavesNothing() {
    HeldLock first = lock().lock(LONG);
    Attempt<HeldLock> second = waiter(lock(), 2);

    second.interrupt();

    assertThat(second.failure()).isInstanceOf(UnavailableException.class);
    assertThat(second.wasInterrupted()).isTrue();
    awaitQueue("lock/l", 1);
    first.close();
  }

  @Test
  void lock_sameSessionAgain_waitsForItself() {
    try (Session session = recipes().openSession();
        HeldLock first = session.lock("l").lock(LONG)) {
      assertThat(session.lock("l").tryLock()).isEmpty();
      assertThat(first.isHeld()).isTrue();
    }
  }

  @Test
  void tryLock_succeedsOnlyWithoutHolderOrWaiters() {
    Optional<HeldLock> first = lock().tryLock();
    assertThat(first).isPresent();
    Revision before = store().kv().get("x").revision();

    assertThat(lock().tryLock()).isEmpty();

    assertThat(store().kv().get("x").revision()).isEqualTo(before);
    first.orElseThrow().close();
    HeldLock again = lock().tryLock().orElseThrow();
    assertThat(again.token()).isGreaterThan(first.orElseThrow().token());
    again.close();
  }

  @Test
  void names_prefixOfOneAnother_areDifferentLocks() {
    List<String> names =
        new ArrayList<>(List.of("a", "ab", "a/b", "a/", "/a", "a%2Fb", "a%", "/", "ä\u0000"));
    for (int order = 0; order < 2; order++) {
      List<HeldLock> held = new ArrayList<>();
      for (String name : names) {
        held.add(recipes().lock(name).tryLock().orElseThrow());
      }

      assertThat(held).allMatch(HeldLock::isHeld);
      held.forEach(HeldLock::close);
      Collections.reverse(names);
    }
  }

  @Test
  void sessionLost_whileHolding_isReportedOnceAndTheNextWaiterAcquires() {
    Session session = recipes().openSession();
    HeldLock held = session.lock("l").lock(LONG);
    Queue<LossReason> losses = new ConcurrentLinkedQueue<>();
    held.onLost(losses::add);
    Attempt<HeldLock> next = waiter(lock(), 2);

    store().leases().revoke(session.lease());

    HeldLock now = next.value();
    eventually(() -> !losses.isEmpty());
    assertLost(held);
    assertThat(now.token()).isGreaterThan(held.token());
    assertThat(canWrite(now)).isTrue();
    held.close();
    session.close();
    assertThat(losses).containsExactly(LossReason.DELETED);
    assertThat(now.isHeld()).isTrue();
    now.close();
  }

  @Test
  void sessionLost_whileWaiting_failsAndLaterWaitersAdvance() {
    HeldLock first = lock().lock(LONG);
    Session session = recipes().openSession();
    Attempt<HeldLock> second = waiter(session.lock("l"), 2);
    Attempt<HeldLock> third = waiter(lock(), 3);

    session.close();

    assertThat(second.failure())
        .isInstanceOfSatisfying(
            SessionLostException.class, e -> assertThat(e.reason()).isEqualTo(LossReason.CLOSED));
    awaitQueue("lock/l", 2);
    first.close();
    third.value().close();
  }

  @Test
  void ownKeyDeleted_whenItsTurnComes_isNotHeld() {
    HeldLock first = lock().lock(LONG);
    Session session = recipes().openSession();
    Attempt<HeldLock> second = waiter(session.lock("l"), 2);

    store().leases().revoke(session.lease());
    first.close();

    assertThat(second.failure()).isInstanceOf(SessionLostException.class);
    session.close();
  }

  @Test
  void keyDeleted_byAnotherClient_losesTheLock() {
    HeldLock held = lock().lock(LONG);
    Queue<LossReason> losses = new ConcurrentLinkedQueue<>();
    held.onLost(losses::add);

    store().kv().delete(queue("lock/l").get(0).key());

    eventually(() -> !losses.isEmpty());
    assertThat(losses).containsExactly(LossReason.DELETED);
    assertLost(held);
  }

  @Test
  void keyDeleted_beforeAnyQuery_isReportedOnTheFirstQuery() {
    HeldLock requested = lock().lock(LONG);
    store().kv().delete(queue("lock/l").get(0).key());
    HeldLock listened = lock().lock(LONG);
    store().kv().delete(queue("lock/l").get(0).key());
    Queue<LossReason> losses = new ConcurrentLinkedQueue<>();

    listened.onLost(losses::add);

    eventually(() -> !losses.isEmpty());
    assertThat(losses).containsExactly(LossReason.DELETED);
    eventually(() -> !requested.isHeld());
  }

  @Test
  void sessionClosed_first_theLockIsLostAndItsCloseDoesNothing() {
    Session session = recipes().openSession();
    HeldLock held = session.lock("l").lock(LONG);
    Queue<LossReason> losses = new ConcurrentLinkedQueue<>();
    held.onLost(losses::add);

    session.close();

    eventually(() -> !losses.isEmpty());
    HeldLock next = lock().lock(LONG);
    held.close();
    assertThat(losses).containsExactly(LossReason.CLOSED);
    assertThat(next.isHeld()).isTrue();
    assertThatThrownBy(() -> session.lock("l").lock(LONG)).isInstanceOf(HoldLostException.class);
    next.close();
  }

  @Test
  void closed_inTime_reportsNoLoss() {
    Queue<LossReason> losses = new ConcurrentLinkedQueue<>();
    try (Session session = recipes().openSession()) {
      HeldLock held = session.lock("l").lock(LONG);
      held.onLost(losses::add);
      held.close();
    }

    assertThat(losses).isEmpty();
  }

  @Test
  void badArguments_areRejected() {
    assertThatThrownBy(() -> recipes().lock("")).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> lock().lock(Duration.ofNanos(-1)))
        .isInstanceOf(InvalidDurationException.class);
  }

  @Test
  void lock_zeroTimeout_triesOnce() {
    try (HeldLock held = lock().lock(Duration.ZERO)) {
      assertThatThrownBy(() -> lock().lock(Duration.ZERO))
          .isInstanceOf(AcquireTimeoutException.class);
      awaitQueue("lock/l", 1);
      assertThat(canWrite(held)).isTrue();
    }
  }

  @Test
  void lock_hugeTimeout_waits() {
    HeldLock first = lock().lock(FOREVER);
    Attempt<HeldLock> second = Attempt.of(() -> lock().lock(FOREVER));
    awaitQueue("lock/l", 2);

    first.close();

    assertThat(canWrite(second.value())).isTrue();
  }

  @Test
  void lockAsync_waitsInTheSameQueueAsBlockingCalls() {
    HeldLock first = lock().tryLockAsync().join().orElseThrow();
    CompletableFuture<HeldLock> second = lock().lockAsync(FOREVER);
    awaitQueue("lock/l", 2);
    Attempt<HeldLock> third = waiter(lock(), 3);
    assertThat(lock().tryLockAsync().join()).isEmpty();
    assertThat(second).isNotDone();

    first.closeAsync().join();

    assertLost(first);
    assertThat(canWrite(second.join())).isTrue();
    assertThat(third.isWaiting()).isTrue();
    second.join().closeAsync().join();
    assertThat(canWrite(third.value())).isTrue();
  }

  @Test
  void lockAsync_cancelledOrCompletedByTheCaller_leavesTheQueue() {
    HeldLock first = lock().lockAsync(Duration.ZERO).join();
    CompletableFuture<HeldLock> cancelled = lock().lockAsync(LONG);
    CompletableFuture<HeldLock> completed = lock().lockAsync(LONG);
    awaitQueue("lock/l", 3);

    cancelled.cancel(false);
    completed.complete(first);

    awaitQueue("lock/l", 1);
    assertThat(canWrite(first)).isTrue();
  }

  @Test
  void lockAsync_timeoutOrLostSession_failsLikeTheBlockingCall() {
    HeldLock first = lock().lock(LONG);
    Session session = recipes().openSession();
    CompletableFuture<HeldLock> lost = session.lock("l").lockAsync(LONG);
    awaitQueue("lock/l", 2);
    CompletableFuture<HeldLock> late = lock().lockAsync(SHORT);

    letPass(SHORT);
    session.close();

    assertThatThrownBy(late::join).hasCauseInstanceOf(AcquireTimeoutException.class);
    assertThatThrownBy(lost::join).hasCauseInstanceOf(SessionLostException.class);
    assertThatThrownBy(() -> lock().lockAsync(SHORT.negated()))
        .isInstanceOf(InvalidDurationException.class);
    awaitQueue("lock/l", 1);
    assertThat(canWrite(first)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void scopedWork_howeverItEnds_isReleasedBeforeTheResult(AsyncHold kind) {
    Error failure = new AssertionError("the work fails");

    assertThat(
            kind.with(recipes(), held -> CompletableFuture.completedFuture(canWrite(held))).join())
        .isTrue();
    assertThat(queue(kind.directory)).isEmpty();
    assertThatThrownBy(kind.with(recipes(), held -> CompletableFuture.failedStage(failure))::join)
        .hasCause(failure);
    assertThat(queue(kind.directory)).isEmpty();
    assertThatThrownBy(
            kind.with(
                    recipes(),
                    held -> {
                      throw failure;
                    })
                ::join)
        .hasCause(failure);
    assertThat(queue(kind.directory)).isEmpty();
    assertThatThrownBy(kind.with(recipes(), held -> null)::join)
        .hasCauseInstanceOf(NullPointerException.class);
    assertThat(queue(kind.directory)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void scopedWork_givenUpWhileWaiting_leavesTheQueueAndNeverStarts(AsyncHold kind) {
    Fenced busy = kind.occupy(recipes());
    AtomicBoolean started = new AtomicBoolean();
    CompletableFuture<?> cancelled =
        kind.with(recipes(), held -> CompletableFuture.completedFuture(started.getAndSet(true)));
    CompletableFuture<?> late =
        kind.with(recipes(), held -> CompletableFuture.completedFuture(started.getAndSet(true)));
    awaitQueue(kind.directory, 3);

    cancelled.cancel(true);
    assertThatThrownBy(late.orTimeout(1, TimeUnit.MILLISECONDS)::join)
        .hasCauseInstanceOf(TimeoutException.class);

    awaitQueue(kind.directory, 1);
    AsyncHold.release(busy).join();
    assertThat(started).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void scopedWork_cancelledWhileItRuns_holdsUntilItEnds(AsyncHold kind) {
    CompletableFuture<Fenced> started = new CompletableFuture<>();
    CompletableFuture<String> work = new CompletableFuture<>();
    CompletableFuture<String> result =
        kind.with(
            recipes(),
            held -> {
              started.complete(held);
              return work;
            });
    Fenced held = started.join();

    result.cancel(true);

    assertThat(canWrite(held)).isTrue();
    assertThat(work.complete("done")).isTrue();
    awaitQueue(kind.directory, 0);
  }

  @ParameterizedTest
  @EnumSource
  void request_whoseOnlyStageIsAbandoned_isPassedOn(AsyncHold kind) {
    Fenced busy = kind.occupy(recipes());
    CompletableFuture<? extends Fenced> request = kind.request(recipes());
    request.orTimeout(1, TimeUnit.HOURS).thenCompose(AsyncHold::release).cancel(true);
    awaitQueue(kind.directory, 2);

    AsyncHold.release(busy).join();

    awaitQueue(kind.directory, 0);
    assertThat(canWrite(request.join())).as("a later consumer still gets it").isTrue();
  }

  /** Consecutive readers hold together, so they are sent together. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READ_LOCK")
  void requests_ofOneThread_enterInOrderFromTheFirst(AsyncHold kind) {
    List<CompletableFuture<FencingToken>> calls =
        Stream.generate(
                () -> kind.with(recipes(), held -> CompletableFuture.completedFuture(held.token())))
            .limit(50)
            .toList();

    assertThat(calls.stream().map(CompletableFuture::join).toList()).isSorted();
  }

  @Test
  void close_keyWasDeletedUnnoticed_reportsOneLoss() {
    Queue<RecipeEvent> events = new ConcurrentLinkedQueue<>();
    TimingListener listener =
        new TimingListener() {
          @Override
          public void onRecipeEvent(RecipeEvent event) {
            events.add(event);
          }
        };
    try (var _ = store().monitoring().addTimingListener(listener)) {
      lock().lock(LONG).close();
      HeldLock held = lock().lock(LONG);
      store().kv().delete(queue("lock/l").get(0).key());

      held.close();
      held.close();
    }
    assertThat(events).containsOnlyOnce(RecipeEvent.LOCK_LOST);
  }
}
