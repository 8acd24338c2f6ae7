package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.PermitsMismatchException;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.RecipeContract;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The guarantees of semaphores, on any store. */
public abstract class SemaphoreContract extends RecipeContract {
  private static final String HOLDERS = "semaphore/s/holders";

  private FencedSemaphore semaphore() {
    return recipes().semaphore("s", 3);
  }

  private Attempt<HeldPermits> waiter(FencedSemaphore semaphore, int wanted, int place) {
    Attempt<HeldPermits> attempt = Attempt.of(() -> semaphore.acquire(wanted, LONG));
    awaitQueue(HOLDERS, place);
    return attempt;
  }

  @Test
  void acquire_upToThePermitCount() {
    HeldPermits first = semaphore().acquire(LONG);
    HeldPermits two = semaphore().acquire(2, LONG);

    assertThat(first.isHeld() && two.isHeld()).isTrue();
    assertThat(two.permits()).isEqualTo(2);
    assertThat(first.token()).isLessThan(two.token());
    assertThat(semaphore().tryAcquire()).isEmpty();
    assertThat(queue(HOLDERS)).hasSize(2);

    first.close();
    assertLost(first);
    HeldPermits third = semaphore().tryAcquire().orElseThrow();
    assertThat(third.name()).isEqualTo("s");
    two.close();
    third.close();
    assertThat(queue(HOLDERS)).isEmpty();
  }

  @Test
  void acquire_largeRequestWaits_smallerOnesDoNotOvertake() {
    HeldPermits first = semaphore().acquire(2, LONG);
    Attempt<HeldPermits> all = waiter(semaphore(), 3, 2);
    Attempt<HeldPermits> one = waiter(semaphore(), 1, 3);
    assertThat(semaphore().tryAcquire()).isEmpty();
    assertThat(one.isWaiting()).isTrue();

    first.close();
    HeldPermits three = all.value();
    assertThat(one.isWaiting()).isTrue();
    three.close();

    one.value().close();
  }

  @Test
  void release_ofSeveral_servesSeveral() {
    HeldPermits all = semaphore().acquire(3, LONG);
    Attempt<HeldPermits> one = waiter(semaphore(), 1, 2);
    Attempt<HeldPermits> two = waiter(semaphore(), 2, 3);

    all.close();

    HeldPermits first = one.value();
    HeldPermits second = two.value();
    assertThat(first.isHeld() && second.isHeld()).isTrue();
    first.close();
    second.close();
  }

  @Test
  void release_byAHolderOtherThanThePredecessor_wakesTheWaiter() {
    HeldPermits first = semaphore().acquire(LONG);
    HeldPermits two = semaphore().acquire(2, LONG);
    Attempt<HeldPermits> waiter = waiter(semaphore(), 1, 3);

    first.close();

    HeldPermits now = waiter.value();
    assertThat(two.isHeld()).isTrue();
    now.close();
    two.close();
  }

  @Test
  void holderLost_itsPermitsAreReleased() {
    Session session = recipes().openSession();
    HeldPermits lost = session.semaphore("s", 3).acquire(3, LONG);
    Attempt<HeldPermits> waiter = waiter(semaphore(), 2, 2);

    store().leases().revoke(session.lease());

    waiter.value().close();
    assertLost(lost);
    session.close();
  }

  @Test
  void acquire_timeout_leavesNothing() {
    HeldPermits all = semaphore().acquire(3, LONG);
    Duration wait = Duration.ofMillis(50);
    Attempt<HeldPermits> waiter = Attempt.of(() -> semaphore().acquire(wait));
    awaitQueueOrEnd(waiter);

    letPass(wait);

    assertThat(waiter.failure()).isInstanceOf(AcquireTimeoutException.class);
    awaitQueue(HOLDERS, 1);
    all.close();
  }

  private void awaitQueueOrEnd(Attempt<HeldPermits> attempt) {
    eventually(() -> !attempt.isWaiting() || queue(HOLDERS).size() == 2);
  }

  @Test
  void permits_countDiffersFromOtherClients_isRejected() {
    HeldPermits held = semaphore().acquire(LONG);

    assertThatThrownBy(() -> recipes().semaphore("s", 4).acquire(LONG))
        .isInstanceOfSatisfying(
            PermitsMismatchException.class,
            e -> {
              assertThat(e.requested()).isEqualTo("4");
              assertThat(e.stored()).isEqualTo("3");
            });
    for (int other : new int[] {1, 2, 30}) {
      assertThatThrownBy(() -> recipes().semaphore("s", other).tryAcquire())
          .isInstanceOf(PermitsMismatchException.class);
      assertThatThrownBy(() -> recipes().semaphore("s", other).acquire(LONG))
          .isInstanceOf(PermitsMismatchException.class);
    }
    held.close();
    assertThat(queue(HOLDERS)).isEmpty();
  }

  @Test
  void keysOfRelease020_aHolderCounts_butTheStoredNumberDoesNot() {
    store().kv().put("/coordination/semaphore/s/permits", "3");
    store().kv().put("/coordination/semaphore/s/holders/32695410dcc0ca06-1", "2");

    assertThat(semaphore().tryAcquire(2)).isEmpty();
    semaphore().acquire(LONG).close();
    recipes().semaphore("s", 4).acquire(2, LONG).close();
  }

  @Test
  void permits_countChanged_clientWithTheOldCountIsRejected() {
    FencedSemaphore old = semaphore();
    old.acquire(LONG).close();

    HeldPermits held = recipes().semaphore("s", 2).acquire(LONG);

    assertThatThrownBy(() -> old.acquire(LONG)).isInstanceOf(PermitsMismatchException.class);
    assertThatThrownBy(old::tryAcquire).isInstanceOf(PermitsMismatchException.class);
    held.close();
  }

  @Test
  void badArguments_areRejected() {
    assertThatThrownBy(() -> recipes().semaphore("s", 0))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> semaphore().acquire(0, LONG))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> semaphore().acquire(4, LONG))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void acquire_zeroTimeout_triesOnce() {
    FencedSemaphore semaphore = recipes().semaphore("once", 3);
    assertThat(semaphore.acquire(2, FOREVER).isHeld()).isTrue();

    assertThat(semaphore.acquire(Duration.ZERO).isHeld()).isTrue();
    assertThatThrownBy(() -> semaphore.acquire(Duration.ZERO))
        .isInstanceOf(AcquireTimeoutException.class);
    awaitQueue("semaphore/once", 2);
  }

  @Test
  void acquireAsync_waitsForPermitsUntilCancelled() {
    FencedSemaphore semaphore = recipes().semaphore("async", 3);
    HeldPermits two = semaphore.tryAcquireAsync(2).join().orElseThrow();
    assertThat(semaphore.tryAcquireAsync(2).join()).isEmpty();
    CompletableFuture<HeldPermits> cancelled = semaphore.acquireAsync(3, LONG);
    CompletableFuture<HeldPermits> all = semaphore.acquireAsync(3, LONG);
    awaitQueue("semaphore/async", 3);
    cancelled.cancel(false);
    awaitQueue("semaphore/async", 2);
    assertThat(all).isNotDone();

    two.closeAsync().join();

    assertThat(all.join().permits()).isEqualTo(3);
    assertThatThrownBy(recipes().semaphore("async", 4).acquireAsync(LONG)::join)
        .hasCauseInstanceOf(PermitsMismatchException.class);
    assertThatThrownBy(() -> semaphore.acquireAsync(4, LONG))
        .isInstanceOf(InvalidArgumentException.class);
  }
}
