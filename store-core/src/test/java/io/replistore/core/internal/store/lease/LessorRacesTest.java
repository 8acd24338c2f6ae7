package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.recipes.Proxies;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Calls that interleave with the lessor's own calls of the ticker and of the log. */
class LessorRacesTest {
  private static final Duration TTL = Duration.ofSeconds(10);

  private final LessorHarness h = LessorHarness.promoted();

  @Test
  void demotedWhileItsTimerIsBeingSet_cancelsTheTimer() {
    h.ticker.duringNextSchedule(h.lessor::demote);
    h.grant(1, TTL);
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void idIsGrantedAgain_failsTheRenewalsOfTheExpiredLease() {
    h.hold = true;
    LeaseId id = h.grant(1, TTL);
    h.advance(TTL);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    assertThat(renewal).isNotDone();
    h.grant(1, TTL);
    assertThat(renewal)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(LeaseNotFoundException.class);
  }

  @Test
  void proposalThrowsAnError_leasesStillExpire() {
    LeaseId id = h.grant(1, TTL);
    AtomicBoolean hasFailed = new AtomicBoolean();
    h.lessor.promote(
        h.table.values()::forEach,
        Duration.ZERO,
        LessorHarness.CLOCK,
        Proxies.of(
            LeaseProposals.class,
            h,
            (method, args) -> {
              if (!hasFailed.getAndSet(true)) {
                throw new OutOfMemoryError("as if");
              }
              return Proxies.call(h, method, args);
            }));
    assertThatThrownBy(() -> h.advance(TTL)).isInstanceOf(OutOfMemoryError.class);

    assertThat(OwnThread.run(() -> h.advance(TTL))).succeedsWithin(Duration.ofMinutes(1));
    assertThat(h.endedAt).containsKey(id);
  }
}
