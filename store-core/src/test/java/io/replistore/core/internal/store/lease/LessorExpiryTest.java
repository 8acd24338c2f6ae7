package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * S8_4: leases never expire early, are late by at most one tick plus the commit latency, and expire
 * in bounded batches.
 */
class LessorExpiryTest {
  private final LessorHarness h = LessorHarness.promotedWithoutCheckpoints();

  @Test
  void granted_notRenewed_expiresExactlyAtItsTtl() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.advance(Duration.ofSeconds(10).minusNanos(1));
    assertThat(h.expires).isEmpty();
    h.advance(Duration.ofNanos(1));
    assertThat(h.endedAt).containsEntry(id, Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 99, 100, 101, 1_550, 6_399, 6_401, 409_601, 1_000_000_007})
  void granted_betweenTicks_expiresAtTheNextTick(long ttlMillis) {
    h.advance(Duration.ofMillis(37));
    LeaseId id = h.grant(1, ttlMillis);
    h.advance(Duration.ofMillis(ttlMillis + 100));
    Duration deadline = Duration.ofMillis(37 + ttlMillis);
    assertThat(h.endedAt.get(id))
        .isGreaterThanOrEqualTo(deadline)
        .isLessThan(deadline.plus(LessorHarness.D.tick()));
  }

  @Test
  void revoked_beforeExpiry_isNotProposed() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.end(id);
    h.advanceSeconds(20);
    assertThat(h.expires).isEmpty();
  }

  @Test
  void manyAtOnce_areProposedInBatchesAndExpireInOneAdvance() {
    for (int i = 1; i <= 1_201; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.advanceSeconds(10);
    assertThat(h.expires).extracting(ids -> ids.size()).containsExactly(500, 500, 201);
    assertThat(h.endedAt).hasSize(1_201);
  }

  @Test
  void manyAtOnce_outcomesPending_atMostTheBoundIsInFlight() {
    h.hold = true;
    for (int i = 1; i <= 5_000; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.advanceSeconds(10);
    assertThat(h.expires).hasSize(4);
    h.applyNext();
    assertThat(h.expires).hasSize(5);
    h.failNext(new UnavailableException("expected by this test"));
    assertThat(h.expires).hasSize(6);
    h.applyAll();
    h.advanceSeconds(1);
    h.applyAll();
    assertThat(h.table).isEmpty();
  }

  @Test
  void revoked_whileQueued_isOmittedFromTheProposal() {
    h.hold = true;
    for (int i = 1; i <= 2_001; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.advanceSeconds(10);
    assertThat(h.expires).hasSize(4);
    Set<LeaseId> waiting = new HashSet<>(h.table.keySet());
    h.expires.forEach(waiting::removeAll);
    assertThat(waiting).hasSize(1);
    h.end(waiting.iterator().next());
    h.applyAll();
    assertThat(h.expires).hasSize(4);
    assertThat(h.table).isEmpty();
  }

  @Test
  void proposalRejected_isRetriedAfterTheDelay() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.rejection = new UnavailableException("expected by this test");
    h.advanceSeconds(10);
    assertThat(h.expires).hasSize(1);
    h.advance(Duration.ofMillis(499));
    assertThat(h.expires).hasSize(1);
    h.rejection = null;
    h.advance(Duration.ofMillis(1));
    assertThat(h.expires).hasSize(2);
    assertThat(h.endedAt).containsEntry(id, Duration.ofMillis(10_500));
  }

  @Test
  void proposalThrows_isRetried() {
    h.grant(1, Duration.ofSeconds(10));
    h.thrown = new IllegalStateException("expected by this test");
    h.advanceSeconds(10);
    h.thrown = null;
    h.advanceSeconds(1);
    assertThat(h.table).isEmpty();
  }

  @Test
  void proposalIndeterminate_appliedAfterAll_isNotRetried() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.hold = true;
    h.advanceSeconds(10);
    h.failNext(new IndeterminateException("expected by this test"));
    h.end(id);
    h.advanceSeconds(10);
    assertThat(h.expires).hasSize(1);
  }

  @Test
  void proposalLost_isRetriedAndFreesItsSlot() {
    h.hold = true;
    for (int i = 1; i <= 2_001; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.advanceSeconds(10);
    for (int i = 0; i < 4; i++) {
      h.loseNext();
    }
    h.hold = false;
    h.advance(Duration.ofMillis(3_500));
    assertThat(h.table).isEmpty();
  }

  @Test
  void proposalCountedAsLost_completesLater_isIgnored() {
    h.hold = true;
    h.grant(1, Duration.ofSeconds(1));
    h.advance(Duration.ofMillis(4_500));
    assertThat(h.expires).hasSize(2);
    h.applyNext();
    h.failNext(new UnavailableException("expected by this test"));
    h.advanceSeconds(60);
    assertThat(h.expires).hasSize(2);
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void noLeases_noTaskIsScheduled() {
    assertThat(h.ticker.scheduled()).isZero();
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    assertThat(h.ticker.scheduled()).isEqualTo(1);
    h.end(id);
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void manyLeases_oneTaskIsScheduled() {
    for (int i = 1; i <= 100; i++) {
      h.grant(i, Duration.ofSeconds(200 - i));
    }
    assertThat(h.ticker.scheduled()).isEqualTo(1);
    h.advanceSeconds(150);
    assertThat(h.ticker.scheduled()).isEqualTo(1);
    h.advanceSeconds(49);
    assertThat(h.ticker.scheduled()).isZero();
    assertThat(h.table).isEmpty();
  }

  @Test
  void hugeTtl_doesNotOverflow() {
    h.advance(Duration.ofDays(30_000));
    LeaseId longest = h.grant(1, Duration.ofSeconds(9_000_000_000L));
    LeaseId absurd = h.grant(2, Long.MAX_VALUE);
    LeaseId usual = h.grant(3, Duration.ofSeconds(10));
    assertThat(h.lessor.remainingMillis(longest).getAsLong()).isPositive();
    assertThat(h.lessor.remainingMillis(absurd).getAsLong()).isPositive();
    h.advanceSeconds(10);
    assertThat(h.endedAt).containsOnlyKeys(usual);
    assertThat(h.lessor.renew(absurd)).isCompletedWithValue(Long.MAX_VALUE);
  }

  @Test
  void hugeTtl_elapses_expires() {
    LessorHarness harness = new LessorHarness(LessorHarness.withoutCheckpoints());
    harness.promote(Duration.ZERO);
    LeaseId id = harness.grant(1, Duration.ofSeconds(9_000_000_000L));
    harness.advanceSeconds(8_999_999_999L);
    assertThat(harness.endedAt).isEmpty();
    harness.advanceSeconds(1);
    assertThat(harness.endedAt).containsOnlyKeys(id);
    assertThat(harness.ticker.total()).isLessThan(20);
  }

  @Test
  void grantedAgain_underTheSameId_countsFromTheLastGrant() {
    LeaseId id = h.grant(1, Duration.ofSeconds(10));
    h.advanceSeconds(5);
    h.end(id);
    h.grant(1, Duration.ofSeconds(10));
    h.advanceSeconds(4);
    h.lessor.onGranted(LessorHarness.granted(id), 10_000);
    h.advance(Duration.ofMillis(9_999));
    assertThat(h.expires).isEmpty();
    h.advance(Duration.ofMillis(1));
    assertThat(h.expires).hasSize(1);
  }
}
