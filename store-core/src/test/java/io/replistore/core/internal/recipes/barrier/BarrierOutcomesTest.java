package io.replistore.core.internal.recipes.barrier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.error.IndeterminateException;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.LossyStore.Fate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A double barrier whose participants lose the outcomes of their writes. */
class BarrierOutcomesTest {
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final KeyRange KEYS = KeyRange.prefix("/coordination/double-barrier/d/");

  private final LossyFixture fixture = new LossyFixture();

  @AfterEach
  void close() {
    fixture.close();
  }

  private static CompletableFuture<Boolean> begin(Attempt<Boolean> waiter) {
    waiter.awaitWaiting();
    return waiter.result();
  }

  @Test
  void leave_responseLost_hasLeft() {
    DoubleBarrier lossy = fixture.recipes.doubleBarrier("d", 1);
    lossy.enter(TIMEOUT);
    fixture.next(Fate.RESPONSE_LOST);
    assertThatThrownBy(() -> lossy.leave(TIMEOUT)).isInstanceOf(IndeterminateException.class);

    assertThat(lossy.leave(TIMEOUT)).isTrue();
    assertThat(fixture.store.kv().range(KEYS).count()).isZero();
  }

  @Test
  void leave_responseLostAndTheNextRoundIsNear_doesNotWaitForThatRound() {
    DoubleBarrier lossy = fixture.recipes.doubleBarrier("d", 2);
    DoubleBarrier other = fixture.store.coordination().doubleBarrier("d", 2);
    CompletableFuture<Boolean> entering = begin(Attempt.of(() -> other.enter(TIMEOUT)));
    assertThat(lossy.enter(TIMEOUT)).isTrue();
    assertThat(entering).succeedsWithin(WAIT_MAX).isEqualTo(true);
    fixture.next(Fate.RESPONSE_LOST);
    assertThatThrownBy(() -> lossy.leave(TIMEOUT)).isInstanceOf(IndeterminateException.class);
    assertThat(other.leave(TIMEOUT)).isTrue();
    CompletableFuture<Boolean> next = begin(Attempt.of(() -> other.enter(TIMEOUT)));

    assertThat(lossy.leave(TIMEOUT)).isTrue();

    assertThat(next).isNotDone();
  }

  @Test
  void enter_responseLost_isUndone() {
    DoubleBarrier lossy = fixture.recipes.doubleBarrier("d", 2);
    fixture.next(Fate.RESPONSE_LOST);

    assertThatThrownBy(() -> lossy.enter(TIMEOUT)).isInstanceOf(IndeterminateException.class);

    assertThat(fixture.store.kv().range(KEYS).count()).isZero();
  }

  @Test
  void enter_interruptedAndExecutedLater_leavesNoParticipant() {
    DoubleBarrier lossy = fixture.recipes.doubleBarrier("d", 2);
    fixture.interruptAtNext(Fate.DELAYED);

    assertThatThrownBy(() -> lossy.enter(TIMEOUT)).isInstanceOf(IndeterminateException.class);
    assertThat(Thread.interrupted()).isTrue();
    fixture.lossy.deliver();

    assertThat(fixture.store.kv().range(KEYS).count()).isZero();
  }

  @Test
  void leave_requestLost_othersDoNotWaitForThatParticipant() {
    DoubleBarrier lossy = fixture.recipes.doubleBarrier("d", 2);
    DoubleBarrier other = fixture.store.coordination().doubleBarrier("d", 2);
    CompletableFuture<Boolean> entering = begin(Attempt.of(() -> other.enter(TIMEOUT)));
    assertThat(lossy.enter(TIMEOUT)).isTrue();
    assertThat(entering).succeedsWithin(WAIT_MAX).isEqualTo(true);
    fixture.next(Fate.REQUEST_LOST);

    assertThatThrownBy(() -> lossy.leave(TIMEOUT)).isInstanceOf(IndeterminateException.class);

    assertThat(other.leave(TIMEOUT)).isTrue();
  }
}
