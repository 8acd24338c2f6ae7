package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S8_9, D8: the remaining TTL of leases is checkpointed, which never shortens a lease. */
class LessorCheckpointTest {
  private static final Duration INTERVAL = LessorHarness.D.checkpointIntervalMax();

  private final LessorHarness h = LessorHarness.promoted();

  @Test
  void longLease_isCheckpointedAfterTheInterval_andLeftToTheClock() {
    LeaseId id = h.grant(1, INTERVAL.multipliedBy(3));
    h.advance(INTERVAL.multipliedBy(3));

    assertThat(h.checkpoints).containsExactly(List.of(LessorHarness.remaining(id, 600_000)));
    assertThat(h.lessor.remainingMillis(id)).isEmpty();
  }

  @Test
  void lease_notRenewedForHalfItsTtl_isCheckpointed() {
    LeaseId id = h.grant(1, Duration.ofSeconds(60));
    h.advance(Duration.ofSeconds(30).minusMillis(1));
    assertThat(h.checkpoints).isEmpty();
    h.advance(Duration.ofMillis(1));
    assertThat(h.checkpoints).containsExactly(List.of(LessorHarness.remaining(id, 30_000)));
    h.advanceSeconds(30);
    assertThat(h.checkpoints).hasSize(1);
    assertThat(h.endedAt).containsEntry(id, Duration.ofSeconds(60));
  }

  @Test
  void lease_takenOverAndRenewedAtOnce_isNotCheckpointed() {
    LeaseId id = h.grant(1, Duration.ofSeconds(60));
    h.promote(Duration.ofSeconds(2));
    h.advance(Duration.ofMillis(999));
    assertThat(h.lessor.renew(id)).isCompleted();
    h.advanceSeconds(29);
    assertThat(h.checkpoints).isEmpty();
  }

  @Test
  void renewedInTime_isNotCheckpointed() {
    LeaseId id = h.grant(1, Duration.ofHours(1));
    for (int i = 0; i < 10; i++) {
      h.advance(INTERVAL.minusMillis(100));
      assertThat(h.lessor.renew(id)).isCompleted();
    }
    assertThat(h.checkpoints).isEmpty();
  }

  @Test
  void manyLongLeases_areCheckpointedInBatches() {
    for (int i = 1; i <= 2_500; i++) {
      h.grant(i, Duration.ofHours(1));
    }
    h.advance(INTERVAL);
    assertThat(h.checkpoints)
        .extracting(entries -> entries.size())
        .containsExactly(1_000, 1_000, 500);
  }

  @Test
  void checkpointInFlight_renewalWaitsForItAndResetsAfterwards() {
    LeaseId id = h.grant(1, Duration.ofHours(1));
    h.hold = true;
    h.advance(INTERVAL);
    assertThat(h.checkpoints).hasSize(1);
    CompletableFuture<Long> renewal = h.lessor.renew(id);
    assertThat(h.checkpoints).hasSize(1);
    h.applyNext();
    assertThat(renewal).isNotDone();
    assertThat(h.checkpoints.get(1)).containsExactly(LessorHarness.remaining(id, 0));
    h.applyNext();
    assertThat(renewal).isCompleted();
    assertThat(h.table.get(id).remainingMillis()).isZero();
  }

  @Test
  void checkpointFailed_renewalStillResets() {
    LeaseId id = h.grant(1, Duration.ofHours(1));
    h.hold = true;
    h.advance(INTERVAL);
    h.failNext(new UnavailableException("expected by this test"));
    h.hold = false;
    assertThat(h.lessor.renew(id)).isCompleted();
    assertThat(h.checkpoints.get(1)).containsExactly(LessorHarness.remaining(id, 0));
  }

  @Test
  void checkpointLost_theNextOneIsNotDelayed() {
    LeaseId id = h.grant(1, Duration.ofHours(1));
    h.hold = true;
    h.advance(INTERVAL);
    h.loseNext();
    h.hold = false;
    h.advance(INTERVAL);
    assertThat(h.checkpoints).hasSize(2);
    assertThat(h.table.get(id).remainingMillis()).isEqualTo(3_000_000);
  }

  @Test
  void renewedWhileQueued_isOmitted() {
    LeaseId first = h.grant(1, Duration.ofHours(1));
    h.advanceSeconds(1);
    LeaseId second = h.grant(2, Duration.ofHours(1));
    h.hold = true;
    h.advance(INTERVAL);
    assertThat(h.lessor.renew(second)).isCompleted();
    h.applyAll();
    assertThat(h.checkpoints).hasSize(1);
    assertThat(h.table.get(first).remainingMillis()).isPositive();
    assertThat(h.table.get(second).remainingMillis()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 60, 600})
  void hundredThousandLeases_keptAlive_costNothingExceptOnALeaderChange(long ttlSeconds) {
    int leases = 100_000;
    for (int i = 1; i <= leases; i++) {
      h.grant(i, Duration.ofSeconds(ttlSeconds));
    }
    keepAlive(leases, ttlSeconds, 3);
    assertThat(h.checkpoints).isEmpty();

    h.promote(Duration.ofSeconds(1));
    keepAlive(leases, ttlSeconds, 1);
    int entries = h.checkpoints.stream().mapToInt(List::size).sum();
    assertThat(entries).isLessThan(10 * leases);
    assertThat(h.checkpoints).allMatch(each -> each.size() <= 1_000);
    h.checkpoints.clear();
    keepAlive(leases, ttlSeconds, 3);
    assertThat(h.checkpoints).isEmpty();
    assertThat(h.endedAt).isEmpty();
  }

  /** Renews all leases, spread evenly over each third of their TTL, as their holders should. */
  private void keepAlive(int leases, long ttlSeconds, int thirds) {
    int slices = 50;
    for (int slice = 0; slice < slices * thirds; slice++) {
      h.advance(Duration.ofSeconds(ttlSeconds).dividedBy(3L * slices));
      for (int i = 1 + slice % slices; i <= leases; i += slices) {
        h.lessor.renew(LeaseId.of(i));
      }
    }
  }
}
