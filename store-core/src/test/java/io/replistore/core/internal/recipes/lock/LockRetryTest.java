package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.PermitsMismatchException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiters and holders whose single requests or watchers fail, and what they leave behind. */
class LockRetryTest extends ScriptedFixture {
  private final FencedLock lock = recipes.lock("l");
  private final FencedLock other = store.coordination().lock("l");
  private final FencedSemaphore semaphore = recipes.semaphore("s", 2);
  private final List<LossReason> losses = new ArrayList<>();

  /** New keys would leave ever more tombstones for each scan of the queue. */
  private void assertReusesItsFirstKey() {
    try (HeldLock held = lock.lock(LONG)) {
      assertThat(keys("lock"))
          .singleElement()
          .extracting(entry -> entry.key().utf8())
          .asString()
          .endsWith("-1");
    }
    assertNoLeaks();
  }

  /**
   * Readers watch only the writers, so no event shows that the watcher has passed a reader's key.
   */
  @Test
  void reader_joinsWhileTheWatcherLags_waitsForAWriterThatItHasNotSeenYet() {
    FencedLock reader = recipes.readWriteLock("rw").readLock();
    FencedLock writer = store.coordination().readWriteLock("rw").writeLock();
    HeldLock writing = writer.lock(LONG);
    CompletableFuture<HeldLock> first = reader.lockAsync(LONG);
    script.holdSignals();
    writing.close();
    CompletableFuture<HeldLock> unseen = writer.lockAsync(LONG);
    CompletableFuture<HeldLock> second = reader.lockAsync(LONG);
    script.deliverSignals();
    resultOf(first).close();
    assertThat(second).isNotDone();

    resultOf(unseen).close();
    resultOf(second).close();
    assertNoLeaks();
  }

  @Test
  void waiter_missesTheReleaseInACompaction_acquiresAfterABackoff() {
    HeldLock held = other.lock(LONG);
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    script.holdSignals();
    held.close();
    script.endWatchers(COMPACTED);
    clock.advance(BACKOFF);
    resultOf(waiter).close();
    assertReusesItsFirstKey();
  }

  @Test
  void waiter_watcherFailsRepeatedly_backoffStartsAnewEachTime() {
    HeldLock held = other.lock(LONG);
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    for (int i = 0; i < 3; i++) {
      script.endWatchers(new WatchSignal.Closed(new NoLeaderException()));
      clock.advance(BACKOFF);
    }
    held.close();
    resultOf(waiter).close();
    assertNoLeaks();
  }

  @Test
  void waiter_watcherFailsPermanently_failsAndLeavesTheQueue() {
    HeldLock held = other.lock(LONG);
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    script.endWatchers(new WatchSignal.Closed(new NotPermittedException("watch", "a role")));
    assertThat(failureOf(waiter)).isInstanceOf(NotPermittedException.class);
    held.close();
    assertReusesItsFirstKey();
  }

  @ParameterizedTest
  @ValueSource(strings = {"async.kv.range", "watch.watch"})
  void waiter_cannotFollowTheQueue_retries(String call) {
    HeldLock held = other.lock(LONG);
    script.reject(call, new NoLeaderException());
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    clock.advance(BACKOFF);
    held.close();
    resultOf(waiter).close();
    assertNoLeaks();
  }

  @Test
  void waiter_timesOut_leavesNothing() {
    other.lock(LONG);
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    clock.advance(LONG);
    assertThat(failureOf(waiter)).isInstanceOf(AcquireTimeoutException.class);
    assertThat(keys("lock")).hasSize(1);
    assertNoLeaks();
  }

  @Test
  void waiter_losesItsSessionWhileJoining_leavesNoWatcher() {
    other.lock(LONG);
    script.before("watch.watch", registry::loseAll);
    assertThat(failureOf(lock.lockAsync(LONG))).isInstanceOf(SessionLostException.class);
    assertNoLeaks();
  }

  @Test
  void cancel_beforeTheResponse_deletesTheKeyAfterIt() {
    CompletableFuture<Void> response = script.delayResponse("async.txn");
    lock.lockAsync(LONG).cancel(false);
    response.complete(null);
    assertThat(keys("lock")).isEmpty();
    assertReusesItsFirstKey();
  }

  @Test
  void cancel_beforeTheSessionIsOpen_sendsNothing() {
    CompletableFuture<Void> response = script.delayResponse("async.leases.grant");
    lock.lockAsync(LONG).cancel(false);
    response.complete(null);
    assertThat(script.count("async.txn")).isZero();
    assertNoLeaks();
  }

  @Test
  void lockAsync_grantOfTheSessionTimesOut_retries() {
    CompletableFuture<Void> response = script.delayResponse("async.leases.grant");
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    response.completeExceptionally(new IndeterminateException("timed out"));
    resultOf(waiter).close();
    assertNoLeaks();
  }

  @Test
  void lockAsync_grantOfTheSessionNeverResponds_failsAtTheDeadline() {
    var _ = script.delayResponse("async.leases.grant");
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    clock.advance(LONG);
    assertThat(failureOf(waiter)).isInstanceOf(DeadlineExceededException.class);
  }

  @Test
  void lock_fencedByTenRollbacksInARow_givesUp() {
    for (int i = 0; i < 10; i++) {
      script.before("txn.commit", this::moveFence);
    }
    assertThatThrownBy(() -> lock.lock(LONG))
        .isExactlyInstanceOf(UnavailableException.class)
        .hasMessageContaining("safe to retry");
    assertReusesItsFirstKey();
  }

  @Test
  void tryLock_taken_leavesNothing() {
    try (HeldLock held = other.lock(LONG)) {
      assertThat(lock.tryLock()).isEmpty();
      assertThat(resultOf(lock.tryLockAsync())).isEmpty();
    }
    assertReusesItsFirstKey();
  }

  @Test
  void closeAsync_twice_deletesOnce() {
    HeldLock held = lock.lock(LONG);
    assertThat(held.closeAsync()).isCompleted();
    assertThat(held.closeAsync()).isCompleted();
    assertThat(script.count("async.txn")).isOne();
    assertReusesItsFirstKey();
  }

  @Test
  void closeAsync_failsWithoutALeader_isRetriedAndShortensLaterCloses() {
    HeldLock held = lock.lock(LONG);
    script.setHasLeader(false);
    script.reject("async.txn", new NoLeaderException());
    assertThat(held.closeAsync()).isCompleted();
    assertThat(keys("lock")).isEmpty();
    assertThat(defaultSession().gracePeriod().next()).hasMillis(1);
    assertNoLeaks();
  }

  @Test
  void abandon_held_releasesWithoutALoss() {
    HeldLock held = lock.lock(LONG);
    held.onLost(losses::add);
    ((LockHandle) held).abandon();
    assertThat(keys("lock")).isEmpty();
    assertThat(losses).isEmpty();
    assertReusesItsFirstKey();
  }

  @Test
  void holder_keyIsRecreatedWhileItsWatcherIsDown_reportsTheLoss() {
    lock.lock(LONG).onLost(losses::add);
    Bytes key = keys("lock").get(0).key();
    script.holdSignals();
    store.kv().delete(key);
    store.kv().put(key, Bytes.empty());
    script.endWatchers(new WatchSignal.Closed(new NoLeaderException()));
    assertThat(losses).containsExactly(LossReason.DELETED);
    assertNoLeaks();
  }

  @Test
  void holder_findsTheStoreClosed_reportsTheLoss() {
    HeldLock held = lock.lock(LONG);
    script.reject("kv.get", new StoreClosedException());
    held.onLost(losses::add);
    assertThat(losses).containsExactly(LossReason.STORE_CLOSED);
    assertNoLeaks();
  }

  @Test
  void holder_leaseIsRevoked_endsTheSessionBeforeItsNextRenewal() {
    Session session = recipes.openSession();
    session.lock("l").lock(LONG).onLost(losses::add).close();
    store.leases().revoke(session.lease());
    assertThat(session.lossReason()).contains(LossReason.EXPIRED);
    assertThat(losses).isEmpty();
  }

  @Test
  void tryAcquire_permitsAreTaken_writesNothing() {
    semaphore.acquire(2, LONG);
    Revision before = revision();
    assertThat(semaphore.tryAcquire()).isEmpty();
    assertThat(resultOf(semaphore.tryAcquireAsync())).isEmpty();
    assertThat(revision()).isEqualTo(before);
  }

  @Test
  void tryAcquire_permitsAreTakenAfterItsCheck_leavesTheQueue() {
    script.before("async.txn", () -> store.coordination().semaphore("s", 2).acquire(2, LONG));
    assertThat(resultOf(semaphore.tryAcquireAsync())).isEmpty();
    assertThat(keys("semaphore")).hasSize(1);
    assertNoLeaks();
  }

  @Test
  void tryAcquire_holderWithAnUnreadableValue_countsAsAllPermits() {
    store.kv().put("/coordination/semaphore/s/holders/x", "?");
    assertThat(semaphore.tryAcquire()).isEmpty();
  }

  @Test
  void asyncCalls_checkWhatTheBlockingOnesCheck() {
    assertThatThrownBy(() -> semaphore.acquireAsync(3, LONG))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> semaphore.tryAcquireAsync(0))
        .isInstanceOf(InvalidArgumentException.class);

    Coordination readOnly = store.readOnly().coordination();
    assertThat(failureOf(readOnly.lock("l").lockAsync(LONG)))
        .isInstanceOf(NotPermittedException.class);
    assertThat(failureOf(readOnly.semaphore("s", 2).acquireAsync(LONG)))
        .isInstanceOf(NotPermittedException.class);
    assertThat(store.leases().list().leases()).isEmpty();

    store.kv().put("/coordination/semaphore/s/holders/of-5/1", "1");
    assertThat(failureOf(semaphore.acquireAsync(LONG)))
        .isInstanceOf(PermitsMismatchException.class);
  }

  @Test
  void waiter_timesOutWithoutALeader_reportsTheOutage() {
    other.lock(LONG);
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    script.setHasLeader(false);
    clock.advance(LONG);
    assertThat(failureOf(waiter)).isInstanceOf(NoLeaderException.class);
  }

  @Test
  void waiter_keyIsRecreated_doesNotAcquire() {
    HeldLock held = lock.lock(LONG);
    CompletableFuture<HeldLock> waiter = lock.lockAsync(LONG);
    Bytes key = keys("lock").get(1).key();
    store.kv().delete(key);
    store.kv().put(key, Bytes.empty());
    held.close();
    assertThat(failureOf(waiter)).isInstanceOf(SessionLostException.class);
    assertNoLeaks();
  }
}
