package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** S8_6, D6: renewals and the reported remaining TTL. */
class LessorRenewTest {
  private static final Duration TTL = Duration.ofSeconds(10);

  private final LessorHarness h = LessorHarness.promoted();
  private final LeaseId id = h.grant(1, TTL);

  @Test
  void renew_beforeExpiry_restartsTheFullTtl() {
    h.advanceSeconds(9);
    assertThat(h.lessor.renew(id)).isCompletedWithValue(10_000L);
    h.advance(TTL.minusNanos(1));
    assertThat(h.expires).isEmpty();
    h.advance(Duration.ofNanos(1));
    assertThat(h.endedAt).containsEntry(id, Duration.ofSeconds(19));
  }

  @Test
  void renew_repeatedly_keepsItAliveWithOneTaskPerPeriod() {
    for (int i = 0; i < 1_000; i++) {
      h.advance(Duration.ofMillis(100));
      assertThat(h.lessor.renew(id)).isCompleted();
    }
    assertThat(h.expires).isEmpty();
    assertThat(h.ticker.total()).isLessThan(60);
  }

  @Test
  void renew_byAPausedThread_doesNotUndoALaterRenewal() {
    h.advanceSeconds(5);
    assertThat(h.lessor.renew(id)).isCompleted();
    h.lag = Duration.ofSeconds(4);
    assertThat(h.lessor.renew(id)).isCompleted();
    h.lag = Duration.ZERO;
    h.advance(TTL.minusNanos(1));
    assertThat(h.expires).isEmpty();
    h.advance(Duration.ofNanos(1));
    assertThat(h.endedAt).containsKey(id);
  }

  @Test
  void renew_exactlyAtTheDeadline_isTooLate() {
    h.hold = true;
    h.advance(TTL);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    assertThat(renewal).isNotDone();
    h.applyAll();
    assertFailedWith(renewal, LeaseNotFoundException.class);
  }

  @Test
  void renew_oneNanosecondBeforeTheDeadline_isInTime() {
    h.advance(TTL.minusNanos(1));
    assertThat(h.lessor.renew(id)).isCompleted();
  }

  @Test
  void renew_expiredButNotYetDetected_waitsForTheRevoke() {
    LeaseId odd = h.grant(2, 10_001);
    h.advance(Duration.ofMillis(10_050));
    assertThat(h.table).containsKey(odd);
    CompletableFuture<Long> renewal = h.lessor.renew(odd);
    assertThat(renewal).isNotDone();
    assertThat(h.lessor.remainingMillis(odd)).hasValue(0);
    h.advance(Duration.ofMillis(50));
    assertFailedWith(renewal, LeaseNotFoundException.class);
  }

  @Test
  void renew_expiredAndRevokedExplicitly_isNotFound() {
    h.hold = true;
    h.advance(TTL);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    h.end(id);
    assertFailedWith(renewal, LeaseNotFoundException.class);
    assertFailedWith(h.lessor.renew(id), LeaseNotFoundException.class);
  }

  @Test
  void renew_unknown_isNotFound() {
    assertFailedWith(h.lessor.renew(LeaseId.of(77)), LeaseNotFoundException.class);
  }

  @Test
  void renew_expireKeepsFailing_doesNotReviveTheLease() {
    h.rejection = new UnavailableException("expected by this test");
    h.advanceSeconds(30);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    h.advanceSeconds(30);
    assertThat(renewal).isNotDone();
    h.rejection = null;
    h.advanceSeconds(1);
    assertFailedWith(renewal, LeaseNotFoundException.class);
  }

  @Test
  void renew_tooManyWait_isRejectedUntilSomeGiveUp() {
    h.hold = true;
    h.advance(TTL);
    List<CompletableFuture<Long>> waiting = new ArrayList<>();
    for (int i = 0; i < LessorHarness.D.waitingRenewalsMax(); i++) {
      waiting.add(h.lessor.renew(id));
    }
    assertFailedWith(h.lessor.renew(id), OverloadedException.class);
    waiting.get(0).cancel(false);
    assertThat(h.lessor.renew(id)).isNotDone();
  }

  @Test
  void renew_notPromoted_isUnavailable() {
    h.lessor.demote();
    assertFailedWith(h.lessor.renew(id), UnavailableException.class);
  }

  @Test
  void renew_shortenedByACheckpoint_resetsItFirst() {
    h.checkpointed(LessorHarness.remaining(id, 4_000));
    h.hold = true;
    h.advanceSeconds(1);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    assertThat(renewal).isNotDone();
    assertThat(h.checkpoints).containsExactly(List.of(LessorHarness.remaining(id, 0)));

    h.advanceSeconds(2);
    h.applyNext();

    assertThat(renewal).isCompletedWithValue(10_000L);
    assertThat(h.lessor.remainingMillis(id)).hasValue(10_000);
    assertThat(h.table.get(id).remainingMillis()).isZero();
    assertThat(h.lessor.renew(id)).isCompleted();
    assertThat(h.checkpoints).hasSize(1);
  }

  @Test
  void renew_severalShortened_shareCheckpointsOneAtATime() {
    LeaseId other = h.grant(2, TTL);
    LeaseId third = h.grant(3, TTL);
    for (LeaseId lease : List.of(id, other, third)) {
      h.checkpointed(LessorHarness.remaining(lease, 4_000));
    }
    h.hold = true;
    CompletableFuture<Long> first = h.lessor.renew(id);
    CompletableFuture<Long> again = h.lessor.renew(id);
    CompletableFuture<Long> second = h.lessor.renew(other);
    h.lessor.renew(third);
    assertThat(h.checkpoints).hasSize(1);
    h.applyNext();
    assertThat(first).isCompleted();
    assertThat(again).isCompleted();
    assertThat(second).isNotDone();
    assertThat(h.checkpoints.get(1))
        .containsExactly(LessorHarness.remaining(other, 0), LessorHarness.remaining(third, 0));
    h.applyNext();
    assertThat(second).isCompleted();
  }

  @Test
  void renew_resetFails_failsTheSameWayAndTheNextRetries() {
    h.checkpointed(LessorHarness.remaining(id, 4_000));
    h.rejection = new IndeterminateException("expected by this test");
    assertFailedWith(h.lessor.renew(id), IndeterminateException.class);
    h.rejection = null;
    assertThat(h.lessor.renew(id)).isCompleted();
    assertThat(h.checkpoints).hasSize(2);
  }

  @Test
  void renew_resetIsLost_isIndeterminateAndTheNextRetries() {
    h.checkpointed(LessorHarness.remaining(id, 4_000));
    h.hold = true;
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    h.loseNext();
    h.advanceSeconds(3);
    assertFailedWith(renewal, IndeterminateException.class);
    h.hold = false;
    assertThat(h.lessor.renew(id)).isCompleted();
  }

  @Test
  void renew_endedDuringTheReset_isNotFound() {
    h.checkpointed(LessorHarness.remaining(id, 4_000));
    h.hold = true;
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    h.end(id);
    assertFailedWith(renewal, LeaseNotFoundException.class);
    h.applyAll();
    h.advanceSeconds(60);
    assertThat(h.expires).isEmpty();
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void renew_expiredDuringTheReset_waitsForTheRevoke() {
    LessorHarness slow = LessorHarness.promoted();
    LeaseId brief = slow.grant(1, Duration.ofSeconds(1));
    slow.checkpointed(LessorHarness.remaining(brief, 500));
    slow.hold = true;
    CompletableFuture<Long> renewal = slow.lessor.renew(brief);
    slow.advanceSeconds(2);
    slow.applyNext();
    assertThat(renewal).isNotDone();
    slow.applyAll();
    assertFailedWith(renewal, LeaseNotFoundException.class);
  }

  @Test
  void demote_renewalsInFlight_fail() {
    LeaseId shortened = h.grant(2, TTL.multipliedBy(2));
    h.checkpointed(LessorHarness.remaining(shortened, 4_000));
    h.hold = true;
    h.advance(TTL);
    CompletableFuture<Long> waitsForTheEnd = h.lessor.renew(id);
    CompletableFuture<Long> waitsForTheReset = h.lessor.renew(shortened);
    h.lessor.demote();
    assertFailedWith(waitsForTheEnd, UnavailableException.class);
    assertFailedWith(waitsForTheReset, UnavailableException.class);
    h.applyAll();
  }

  @Test
  void close_renewals_failPermanently() {
    h.hold = true;
    h.advance(TTL);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    h.lessor.close();
    assertFailedWith(renewal, StoreClosedException.class);
    h.promote(Duration.ZERO);
    assertThat(h.lessor.isInCharge()).isFalse();
    assertFailedWith(h.lessor.renew(id), StoreClosedException.class);
  }

  @Test
  void renew_fromAResponseCallback_isServed() {
    LeaseId next = h.grant(2, Duration.ofSeconds(30));
    h.hold = true;
    h.advance(TTL);
    List<Long> renewed = new ArrayList<>();
    CompletableFuture<Void> chained =
        h.lessor
            .renew(id)
            .handle((ttl, failure) -> h.lessor.renew(next).join())
            .thenAccept(renewed::add);
    h.applyAll();
    assertThat(chained).isCompleted();
    assertThat(renewed).containsExactly(30_000L);
  }

  @Test
  void remainingMillis_isRoundedUpAndNeverNegative() {
    assertThat(h.lessor.remainingMillis(id)).hasValue(10_000);
    h.advance(Duration.ofNanos(1));
    assertThat(h.lessor.remainingMillis(id)).hasValue(10_000);
    h.advance(TTL.minusNanos(2));
    assertThat(h.lessor.remainingMillis(id)).hasValue(1);
    h.hold = true;
    h.advance(Duration.ofSeconds(5));
    assertThat(h.lessor.remainingMillis(id)).hasValue(0);
    h.applyAll();
    assertThat(h.lessor.remainingMillis(id)).isEmpty();
    h.lessor.demote();
    assertThatThrownBy(() -> h.lessor.remainingMillis(id)).isInstanceOf(UnavailableException.class);
  }

  private static void assertFailedWith(CompletableFuture<?> future, Class<?> type) {
    assertThat(future).isCompletedExceptionally();
    ThrowingCallable join = future::join;
    assertThatThrownBy(join).cause().isInstanceOf(type);
  }
}
