package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A measurement makes room for more entries only as far as it reflects the earlier ones. */
class EntryAllowanceTest {
  private static final long MIB = 1 << 20;

  private static final long ALLOWED = 100 * MIB;

  private long pendingBytes;
  private CompletableFuture<Boolean> snapshot = CompletableFuture.completedFuture(true);
  private final EntryAllowance allowance = new EntryAllowance(() -> pendingBytes, () -> snapshot);

  @Test
  void measurement_whileEntriesArePending_makesRoomOnlyForTheStoredOnes() {
    accept(100 * MIB);
    pendingBytes = 70 * MIB;

    measure();
    measure();

    assertRoomFor(30 * MIB);
  }

  @Test
  void measurement_whileEntriesAreStoredAndAccepted_reflectsNeither() {
    accept(40 * MIB);
    pendingBytes = 40 * MIB;

    allowance.beforeMeasurement();
    accept(20 * MIB);
    pendingBytes = 0;
    allowance.onMeasured();
    allowance.renew();

    assertRoomFor(40 * MIB);
  }

  @Test
  void measurement_onAFormerLeader_countsItsOwnPendingEntries() {
    pendingBytes = 60 * MIB;

    measure();

    assertRoomFor(40 * MIB);
  }

  @Test
  void measurement_beginsDuringASnapshot_makesNoRoom() {
    accept(90 * MIB);
    snapshot = new CompletableFuture<>();

    allowance.beforeMeasurement();
    snapshot.complete(true);
    allowance.onMeasured();
    allowance.renew();

    assertRoomFor(10 * MIB);
  }

  @Test
  void measurement_outlastsAWholeSnapshot_makesNoRoom() {
    accept(90 * MIB);

    allowance.beforeMeasurement();
    snapshot = CompletableFuture.completedFuture(true);
    allowance.onMeasured();
    allowance.renew();

    assertRoomFor(10 * MIB);
  }

  @Test
  void requestAboveTheLimit_onceLittleIsUnmeasured_isAdmitted() {
    accept(50 * MIB);
    assertThat(allowance.fits(200 * MIB, ALLOWED)).isFalse();

    measure();
    accept(MIB);

    accept(200 * MIB);
  }

  @Test
  void measurement_beforeTheLeaderWasAsked_makesNoRoom() {
    accept(90 * MIB);

    allowance.beforeMeasurement();
    allowance.onMeasured();

    assertRoomFor(10 * MIB);
  }

  @Test
  void noAllowance_admitsNoEntry() {
    assertThat(allowance.fits(1, 0)).isFalse();
  }

  private void accept(long bytes) {
    assertThat(allowance.fits(bytes, ALLOWED)).isTrue();
    allowance.take(bytes);
  }

  private void measure() {
    allowance.beforeMeasurement();
    allowance.onMeasured();
    allowance.renew();
  }

  private void assertRoomFor(long bytes) {
    assertThat(allowance.fits(bytes + 1, ALLOWED)).isFalse();
    accept(bytes);
  }
}
