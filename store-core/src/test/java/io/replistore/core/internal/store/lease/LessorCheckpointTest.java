package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** S8_9, D8: the remaining TTL of leases is checkpointed, which never shortens a lease. */
class LessorCheckpointTest {
  private static final Duration INTERVAL = LessorHarness.D.checkpointIntervalMax();

  private final LessorHarness h = LessorHarness.promoted();

  @Test
  void longLease_isCheckpointedEveryInterval() {
    LeaseId id = h.grant(1, INTERVAL.multipliedBy(3));
    h.advance(INTERVAL.multipliedBy(3));
    assertThat(h.checkpoints)
        .containsExactly(
            List.of(LessorHarness.remaining(id, 600_000)),
            List.of(LessorHarness.remaining(id, 300_000)));
    assertThat(h.endedAt).containsEntry(id, INTERVAL.multipliedBy(3));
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
  void lease_takenOverAndNotRenewed_isCheckpointedAtEachDoubling() {
    LeaseId id = h.grant(1, Duration.ofSeconds(60));
    h.promote(Duration.ofSeconds(2));
    h.advanceSeconds(40);
    assertThat(h.checkpoints)
        .containsExactly(
            List.of(LessorHarness.remaining(id, 59_000)),
            List.of(LessorHarness.remaining(id, 58_000)),
            List.of(LessorHarness.remaining(id, 56_000)),
            List.of(LessorHarness.remaining(id, 52_000)),
            List.of(LessorHarness.remaining(id, 44_000)),
            List.of(LessorHarness.remaining(id, 28_000)));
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

  @Test
  void promotedAfterACheckpoint_continuesFromThere() {
    LeaseId id = h.grant(1, Duration.ofMinutes(12));
    h.advance(Duration.ofMinutes(6));
    h.lessor.demote();
    h.promote(Duration.ZERO);
    // Checkpointed after 5 of 12 minutes. The uncounted minute extends the lease.
    assertThat(h.lessor.remainingMillis(id)).hasValue(7 * 60_000);
  }

  @ParameterizedTest
  @CsvSource({"10, 3", "60, 3", "600, 3", "600, 30", "3600, 7", "60, 2", "2, 1"})
  void repeatedLeaderChanges_doNotKeepAnUnrenewedLeaseAlive(long ttlSeconds, long termSeconds) {
    LeaseId id = h.grant(1, Duration.ofSeconds(ttlSeconds));
    Duration deadline = Duration.ofSeconds(ttlSeconds);
    while (!h.endedAt.containsKey(id) && h.now().toSeconds() < 10 * ttlSeconds) {
      h.advanceSeconds(termSeconds);
      h.lessor.demote();
      h.advance(Duration.ofMillis(300)); // no leader
      h.promote(Duration.ofMillis(800));
      if (!h.endedAt.containsKey(id)) {
        Duration next = h.now().plusMillis(h.lessor.remainingMillis(id).orElseThrow());
        assertThat(next).as("never shortened").isGreaterThanOrEqualTo(deadline);
        deadline = next;
      }
    }
    // A term that ends just before the next doubling has checkpointed half of its duration. A term
    // of just over a second has checkpointed that second.
    assertThat(h.endedAt).containsKey(id);
    assertThat(h.endedAt.get(id)).isGreaterThanOrEqualTo(Duration.ofSeconds(ttlSeconds));
    assertThat(h.endedAt.get(id).toSeconds()).isLessThanOrEqualTo(3 * ttlSeconds + 5);
  }

  @Test
  void manyDeferredLeases_repeatedLeaderChanges_stillExpire() {
    for (int i = 1; i <= 5_000; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    for (int term = 0; term < 20; term++) {
      h.promote(Duration.ofMillis(800)); // defers expiry by up to 7 s
      h.advanceSeconds(3);
    }
    assertThat(h.table).isEmpty();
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
