package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** S8_9, D8: leader changes. */
class LessorPromoteTest {
  private static final int MANY = 30_000;

  private final LessorHarness h = new LessorHarness(LessorHarness.withoutCheckpoints());

  @Test
  void notPromoted_expiresNothing() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.lessor.onCheckpointed(id, 1);
    h.advanceSeconds(100);
    h.lessor.onEnded(id);
    assertThat(h.expires).isEmpty();
    assertThat(h.ticker.total()).isZero();
    assertThat(h.lessor.isInCharge()).isFalse();
  }

  @Test
  void promote_grantsTheFullTtlPlusTheExtension() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.advanceSeconds(100);
    h.promote(Duration.ofSeconds(3));
    assertThat(h.lessor.isInCharge()).isTrue();
    assertThat(h.lessor.remainingMillis(id)).hasValue(13_000);
    h.advance(Duration.ofMillis(12_999));
    assertThat(h.expires).isEmpty();
    h.advance(Duration.ofMillis(1));
    assertThat(h.endedAt).containsKey(id);
  }

  @Test
  void promote_checkpointed_grantsTheRemainingTtlPlusTheExtension() {
    LeaseId id = LeaseId.of(1);
    h.table.put(id, new LeaseState(LessorHarness.granted(id), 3_600_000, 60_000));
    h.promote(Duration.ofSeconds(3));
    h.advance(Duration.ofMillis(62_999));
    assertThat(h.expires).isEmpty();
    h.advance(Duration.ofMillis(1));
    assertThat(h.endedAt).containsKey(id);
  }

  @Test
  void promote_checkpointed_renewalResetsIt() {
    LeaseId id = LeaseId.of(1);
    h.table.put(id, new LeaseState(LessorHarness.granted(id), 3_600_000, 60_000));
    h.promote(Duration.ZERO);
    assertThat(h.lessor.renew(id)).isCompletedWithValue(3_600_000L);
    assertThat(h.checkpoints).containsExactly(List.of(LessorHarness.remaining(id, 0)));
  }

  @Test
  void promote_negativeExtension_isRejected() {
    assertThatThrownBy(() -> h.promote(Duration.ofNanos(-1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(h.lessor.isInCharge()).isFalse();
  }

  @Test
  void renew_afterAPromotionWithExtension_countsFromTheRenewal() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.promote(Duration.ofSeconds(30));
    assertThat(h.lessor.renew(id)).isCompleted();
    h.advanceSeconds(10);
    assertThat(h.endedAt).containsKey(id);
  }

  @Test
  void promote_again_restartsTheCountdown() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.promote(Duration.ZERO);
    h.advanceSeconds(9);
    h.promote(Duration.ZERO);
    h.advanceSeconds(9);
    assertThat(h.expires).isEmpty();
    h.advanceSeconds(1);
    assertThat(h.endedAt).containsOnlyKeys(id);
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void demote_stopsCountingAndCancelsTheTask() {
    h.promote(Duration.ZERO);
    h.grant(1, Duration.ofSeconds(10));
    h.lessor.demote();
    assertThat(h.lessor.isInCharge()).isFalse();
    assertThat(h.ticker.scheduled()).isZero();
    h.advanceSeconds(60);
    assertThat(h.expires).isEmpty();
    h.lessor.demote();
  }

  @Test
  void demote_proposalsInFlight_areNeitherRetriedNorCounted() {
    h.promote(Duration.ZERO);
    h.hold = true;
    for (int i = 1; i <= 2_000; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.advanceSeconds(10);
    assertThat(h.heldCount()).isEqualTo(4);
    h.lessor.demote();
    h.failNext(new UnavailableException("expected by this test"));
    h.advanceSeconds(60);
    assertThat(h.expires).hasSize(4);

    h.promote(Duration.ZERO);
    for (int i = 0; i < 3; i++) {
      h.failNext(new UnavailableException("expected by this test"));
    }
    h.advanceSeconds(12);
    // The failed proposals belong to the previous term: the bound counts from the promotion.
    assertThat(h.heldCount()).isEqualTo(4);
  }

  @Test
  void promote_withProposalsOfATerm_usesThem() {
    List<List<LeaseId>> expired = new ArrayList<>();
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.lessor.promote(
        h.table.values()::forEach, Duration.ZERO, LessorHarness.CLOCK, recordingIn(expired));
    h.advanceSeconds(10);
    assertThat(expired).containsExactly(List.of(id));
    assertThat(h.expires).isEmpty();
  }

  @Test
  void promote_manyLeasesThatAreRenewed_doNotDelayOneThatIsNot() {
    grantMany(Duration.ofSeconds(40));
    LeaseId abandoned = h.grant(MANY + 1L, Duration.ofSeconds(40));
    h.promote(Duration.ofSeconds(2));
    assertThat(h.lessor.remainingMillis(abandoned)).hasValue(42_000);

    h.advanceSeconds(13);
    for (int i = 1; i <= MANY; i++) {
      assertThat(h.lessor.renew(LeaseId.of(i))).isCompleted();
    }
    h.advanceSeconds(29);

    assertThat(h.endedAt).containsExactly(entry(abandoned, Duration.ofSeconds(42)));
  }

  @Test
  void promote_manyLeasesAreDueTogether_expireAtTheRateLimitAndNeverEarly() {
    grantMany(Duration.ofSeconds(40));
    h.promote(Duration.ZERO);
    h.advance(Duration.ofMillis(39_999));
    assertThat(h.endedAt).isEmpty();

    for (int second = 1; second <= 6; second++) {
      h.advanceSeconds(1);
      assertThat(h.endedAt).hasSize(5_000 * second);
    }
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void promote_leasesGrantedOrRenewedSince_doNotWaitForTheRateLimit() {
    grantMany(Duration.ofSeconds(10));
    h.promote(Duration.ZERO);
    h.advanceSeconds(1);
    LeaseId renewed = LeaseId.of(MANY);
    assertThat(h.lessor.renew(renewed)).isCompleted();
    LeaseId granted = h.grant(MANY + 1L, Duration.ofSeconds(10));

    h.advanceSeconds(10);

    assertThat(h.endedAt).containsKeys(renewed, granted).hasSizeLessThan(MANY / 2);
  }

  @Test
  void promote_expirationsCannotCommit_resumeAtTheRateLimit() {
    grantMany(Duration.ofSeconds(10));
    h.promote(Duration.ZERO);
    h.hold = true;
    h.advanceSeconds(12);
    assertThat(h.heldCount()).isEqualTo(4);

    h.hold = false;
    h.applyAll();
    assertThat(h.endedAt).hasSize(5 * 500);
    h.advanceSeconds(6);
    assertThat(h.table).isEmpty();
  }

  private void grantMany(Duration ttl) {
    for (int i = 1; i <= MANY; i++) {
      h.grant(i, ttl);
    }
  }

  private static LeaseProposals recordingIn(List<List<LeaseId>> expired) {
    return command -> {
      if (command instanceof Command.LeaseExpire expire) {
        expired.add(expire.leases().stream().map(Command.GrantedLease::id).toList());
      }
      return new CompletableFuture<>();
    };
  }
}
