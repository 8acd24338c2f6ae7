package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.FaultyStore.Fault;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Locks of processes that are paused, partitioned, or lose the outcomes of their requests. */
class LockFaultTest {
  private static final Duration TTL = Duration.ofSeconds(9);
  private static final Duration LONG = Duration.ofSeconds(60);

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Process process = new Process(store, clock);
  private final Process other = new Process(store, clock);
  private final Session session = process.recipes().openSession(o -> o.ttl(TTL));
  private final FencedLock lock = session.lock("l");
  private final FencedLock otherLock = other.recipes().lock("l");
  private final List<LossReason> losses = new ArrayList<>();

  @AfterEach
  void close() {
    process.close();
    other.close();
    store.close();
  }

  private long keys() {
    return store.kv().range(KeyRange.prefix("/coordination/lock/"), o -> o.countOnly()).count();
  }

  private boolean write(HeldLock held) {
    return store.txn().when(held.guard()).then(Op.put("report", "x")).commit().succeeded();
  }

  @Test
  void pausedHolder_wakesUp_itsGuardedWriteIsRejected() {
    HeldLock held = lock.lock(LONG);
    held.onLost(losses::add);
    assertThat(write(held)).isTrue();
    process.ticker.pause();
    clock.advance(TTL);

    HeldLock next = otherLock.lock(LONG);
    assertThat(write(next)).isTrue();

    assertThat(write(held)).isFalse();
    assertThat(held.isHeld()).isFalse();
    process.ticker.wakeUp();
    clock.advance(TTL);
    held.close();
    session.close();
    assertThat(losses).hasSize(1);
    assertThat(next.isHeld()).isTrue();
    assertThat(next.token()).isGreaterThan(held.token());
  }

  @Test
  void partitionedHolder_detectsTheLossBeforeAnotherCanAcquire() {
    HeldLock held = lock.lock(LONG);
    Duration validity = TTL.minus(TTL.dividedBy(5));
    clock.advance(validity.dividedBy(6)); // to its first renewal
    process.network.setUnreachable(true);
    clock.advance(validity.minusNanos(1));
    assertThat(held.isHeld()).isTrue();
    assertThat(otherLock.tryLock()).isEmpty();
    List<Long> keysWhenLost = new ArrayList<>();
    held.onLost(losses::add);
    held.onLost(reason -> keysWhenLost.add(keys()));

    clock.advance(Duration.ofNanos(1));

    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);
    assertThat(keysWhenLost).containsExactly(1L);
    assertThat(held.isHeld()).isFalse();
    clock.advance(TTL);
    assertThat(otherLock.tryLock()).isPresent();
  }

  @Test
  void enter_responseLost_isUndone() {
    process.network.next(Fault.RESPONSE_LOST);

    assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(UnavailableException.class);

    assertThat(keys()).isZero();
    assertThat(otherLock.tryLock()).isPresent();
  }

  @Test
  void enter_noMemoryForTheResponse_isUndone() {
    process.network.throwAfterNext(new OutOfMemoryError("as if"));

    assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(OutOfMemoryError.class);

    assertThat(keys()).isZero();
    assertThat(otherLock.tryLock()).isPresent();
  }

  @Test
  void candidate_noMemoryForTheResponse_isUndoneAndRejoins() {
    process.network.next(Fault.NO_MEMORY);
    RecordingCandidate candidate = new RecordingCandidate();
    session.election("e").join("a", candidate);
    assertThat(candidate.calls()).isEmpty();

    clock.advance(Duration.ofSeconds(1));

    assertThat(candidate.leads()).isTrue();
  }

  @Test
  void enter_executedMuchLater_leavesNothing() {
    process.network.next(Fault.EXECUTED_LATE);
    assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(UnavailableException.class);

    process.network.executeLate();

    assertThat(keys()).isZero();
    assertThat(session.isAlive()).isTrue();
    lock.lock(LONG).close();
  }

  @Test
  void undo_fails_isRetriedWithTheNextRenewal() {
    process.network.next(Fault.EXECUTED_LATE, Fault.REJECTED, Fault.RESPONSE_LOST);
    assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(UnavailableException.class);
    process.network.executeLate();
    assertThat(keys()).isEqualTo(1);

    clock.advance(TTL.dividedBy(3));
    assertThat(keys()).isZero();

    clock.advance(TTL.dividedBy(3));
    assertThat(otherLock.tryLock()).isPresent();
  }

  @Test
  void undo_storeIsFull_stillReleasesTheLock() {
    try (ReplicatedStore small =
            InMemoryStore.create(
                o -> o.ticker(clock).limits(o.limits().toBuilder().quotaBytes(20_000).build()));
        Process one = new Process(small, clock)) {
      FencedLock last = one.recipes().openSession(o -> o.ttl(TTL)).lock("l");
      one.network.next(Fault.RESPONSE_LOST, Fault.REJECTED);
      assertThatThrownBy(() -> last.lock(LONG)).isInstanceOf(UnavailableException.class);
      KeyRange locks = KeyRange.prefix("/coordination/lock/");
      assertThat(small.kv().range(locks).count()).isEqualTo(1);
      assertThatThrownBy(() -> fill(small)).isInstanceOf(NoSpaceException.class);

      clock.advance(TTL.dividedBy(3));

      assertThat(small.kv().range(locks).count()).isZero();
      small.kv().compact(small.kv().delete(KeyRange.prefix("fill")).revision());
      clock.advance(TTL.dividedBy(3));
      last.lock(LONG).close();
    }
  }

  private static void fill(ReplicatedStore store) {
    for (int i = 0; i < 1_000; i++) {
      store.kv().put("fill" + i, "x".repeat(100));
    }
  }

  @Test
  void close_executedMuchLater_doesNotReleaseTheNextHold() {
    HeldLock held = lock.lock(LONG);
    process.network.next(Fault.EXECUTED_LATE);
    held.close();
    HeldLock next = lock.lock(LONG);

    process.network.executeLate();

    assertThat(next.isHeld()).isTrue();
    assertThat(write(next)).isTrue();
  }

  @Test
  void giveUp_deletedTwiceAndOnceMuchLater_doesNotReleaseTheNextHold() {
    HeldLock held = lock.lock(LONG);
    process.network.next(Fault.EXECUTED_LATE);
    ((LockHandle) held).abandon();
    clock.advance(TTL.dividedBy(3)); // the next renewal deletes it again
    assertThat(keys()).isZero();
    HeldLock next = lock.lock(LONG);

    process.network.executeLate();

    assertThat(next.isHeld()).isTrue();
    assertThat(write(next)).isTrue();
  }

  @Test
  void lock_afterManyFailedAttempts_usesTheFirstKey() {
    HeldLock rival = otherLock.lock(LONG);
    for (int i = 0; i < 100; i++) {
      assertThat(lock.tryLock()).isEmpty();
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(UnavailableException.class);
      assertThat(Thread.interrupted()).isTrue();
      for (Fault fault : List.of(Fault.REJECTED, Fault.RESPONSE_LOST)) {
        process.network.next(fault);
        assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(UnavailableException.class);
      }
    }
    rival.close();

    lock.lock(LONG);
    assertThat(store.kv().range(KeyRange.prefix("/coordination/lock/")).first().key().utf8())
        .endsWith("-1");
  }

  @Test
  void lock_repeatedly_usesOneKey() {
    Set<Bytes> keys = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      try (HeldLock held = lock.lock(LONG)) {
        assertThat(held.isHeld()).isTrue();
        keys.add(store.kv().range(KeyRange.prefix("/coordination/lock/")).first().key());
      }
    }

    assertThat(keys).hasSize(1);
  }

  @Test
  void tryLock_responseLost_isUndone() {
    process.network.next(Fault.RESPONSE_LOST);

    assertThatThrownBy(lock::tryLock).isInstanceOf(UnavailableException.class);

    assertThat(keys()).isZero();
    assertThat(lock.tryLock()).isPresent();
  }

  @Test
  void close_storeUnreachable_deletesTheKeyLater() {
    HeldLock held = lock.lock(LONG);
    process.network.setUnreachable(true);
    held.close();
    assertThat(held.isHeld()).isFalse();
    assertThat(keys()).isEqualTo(1);

    process.network.setUnreachable(false);
    clock.advance(TTL.dividedBy(3));

    assertThat(keys()).isZero();
    assertThat(session.isAlive()).isTrue();
  }

  @Test
  void enter_storeUnreachable_throwsAndLeavesNothing() {
    process.network.setUnreachable(true);

    assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(NoLeaderException.class);

    process.network.setUnreachable(false);
    assertThat(keys()).isZero();
  }

  @Test
  void isHeld_storeUnreachableWhenFirstRequested_checksAgain() {
    HeldLock held = lock.lock(LONG);
    store.kv().delete(KeyRange.prefix("/coordination/lock/"));
    process.network.setUnreachable(true);
    assertThat(held.isHeld()).isTrue();

    process.network.setUnreachable(false);
    clock.advance(Duration.ofSeconds(1));

    assertThat(held.isHeld()).isFalse();
  }

  @Test
  void lock_isHeldNeverCalled_costsNoWatcher() {
    lock.lock(LONG).close();

    assertThat(process.network.watches()).isZero();
  }

  @Test
  void wait_storeUnreachableWhenItsTurnComes_continuesAfterwards() throws Exception {
    HeldLock first = otherLock.lock(LONG);
    Attempt<HeldLock> waiter = Attempt.of(() -> lock.lock(LONG));
    RecipeContract.eventually(() -> keys() == 2);
    waiter.awaitWaiting();

    process.network.setUnreachable(true);
    first.close();
    clock.advance(Duration.ofSeconds(1));
    assertThat(waiter.isWaiting()).isTrue();
    process.network.setUnreachable(false);
    clock.advance(Duration.ofSeconds(2));

    assertThat(waiter.value().isHeld()).isTrue();
  }

  @Test
  void wait_turnComesAfterTheLocalSessionDeadline_isNotHeld() throws Exception {
    HeldLock first = otherLock.lock(LONG);
    Attempt<HeldLock> waiter = Attempt.of(() -> lock.lock(LONG));
    RecipeContract.eventually(() -> keys() == 2);
    waiter.awaitWaiting();
    process.ticker.pause();
    clock.advance(Duration.ofSeconds(8));
    store
        .leases()
        .keepAlive(session.lease()); // the lease is still alive, but its process cannot know that
    clock.advance(Duration.ofSeconds(2));
    assertThat(keys()).isEqualTo(2);

    first.close();

    assertThat(waiter.failure())
        .isInstanceOfSatisfying(
            HoldLostException.class, e -> assertThat(e.reason()).isEqualTo(LossReason.UNCONFIRMED));
    process.ticker.wakeUp();
    clock.advance(TTL.dividedBy(5));
    assertThat(keys()).isZero(); // other clients need not wait for the lease to expire
  }

  @Test
  void enter_leaseLossUndetected_reportsThatTheSessionIsLost() {
    session.onLost(losses::add);
    store.leases().revoke(session.lease());

    assertThatThrownBy(() -> lock.lock(LONG)).isInstanceOf(HoldLostException.class);

    assertThat(losses).containsExactly(LossReason.EXPIRED);
  }

  @Test
  void defaultSession_lost_isReplacedAtTheNextUse() {
    HeldLock held = otherLock.lock(LONG);
    other.ticker.pause();
    clock.advance(Duration.ofSeconds(15));
    assertThat(held.isHeld()).isFalse();

    HeldLock again = otherLock.lock(LONG);

    assertThat(again.isHeld()).isTrue();
    other.ticker.wakeUp();
    clock.advance(Duration.ofSeconds(60));
    assertThat(again.isHeld()).isTrue();
  }

  @Test
  void leaderLostWhileWaiting_holderIsUnknown() {
    HeldLock held = otherLock.lock(LONG);
    FencedLock own = process.recipes().openSession(o -> o.ttl(LONG.multipliedBy(2))).lock("l");
    SharedLatch latch = process.recipes().latch("l");
    SharedBarrier barrier = process.recipes().barrier("b");
    barrier.hold();
    List<Attempt<?>> waiters =
        List.of(
            Attempt.of(() -> own.lock(LONG)),
            Attempt.of(() -> latch.await(LONG)),
            Attempt.of(() -> barrier.await(LONG)));
    waiters.forEach(Attempt::awaitWaiting);

    process.network.setUnreachable(true);
    clock.advance(LONG);

    assertThat(waiters).allMatch(waiter -> waiter.failure() instanceof NoLeaderException);
    process.network.heal();
    held.close();
  }

  @Test
  void waiting_costsOneWatcher() {
    HeldLock first = otherLock.lock(LONG);
    int before = process.network.watches();
    Attempt<HeldLock> waiter = Attempt.of(() -> lock.lock(LONG));
    RecipeContract.eventually(() -> keys() == 2);
    RecipeContract.eventually(() -> process.network.watches() == before + 1);

    Attempt<HeldLock> behind = Attempt.of(() -> otherLock.lock(LONG));
    RecipeContract.eventually(() -> keys() == 3);
    behind.interrupt();
    behind.failure();
    RecipeContract.eventually(() -> keys() == 2);

    assertThat(process.network.watches()).isEqualTo(before + 1);
    first.close();
    waiter.value().close();
  }
}
