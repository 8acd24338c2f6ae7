package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A measurement makes room for more entries only as far as it reflects the earlier ones. */
class UnmeasuredLogTest {
  private static final long MIB = 1 << 20;

  /** Allows 100 MiB of unmeasured entries. */
  private static final Space SPACE = new Space(800 * MIB, 0, 0, 800 * MIB);

  private long pendingBytes;
  private CompletableFuture<Boolean> snapshot = CompletableFuture.completedFuture(true);
  private final UnmeasuredLog log = new UnmeasuredLog(() -> pendingBytes, () -> snapshot);

  @Test
  void measurement_whileEntriesArePending_makesRoomOnlyForTheStoredOnes() {
    log.onAccepted(100 * MIB);
    pendingBytes = 70 * MIB;

    measure();
    measure();

    assertRoomFor(30 * MIB);
  }

  @Test
  void measurement_whileEntriesAreStoredAndAccepted_reflectsNeither() {
    log.onAccepted(40 * MIB);
    pendingBytes = 40 * MIB;

    log.beforeMeasurement();
    log.onAccepted(20 * MIB);
    pendingBytes = 0;
    log.onMeasured();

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
    log.onAccepted(90 * MIB);
    snapshot = new CompletableFuture<>();

    log.beforeMeasurement();
    snapshot.complete(true);
    log.onMeasured();

    assertRoomFor(10 * MIB);
  }

  @Test
  void measurement_outlastsAWholeSnapshot_makesNoRoom() {
    log.onAccepted(90 * MIB);

    log.beforeMeasurement();
    snapshot = CompletableFuture.completedFuture(true);
    log.onMeasured();

    assertRoomFor(10 * MIB);
  }

  @Test
  void requestAboveTheLimit_onceLittleIsUnmeasured_isAdmitted() {
    log.onAccepted(50 * MIB);
    assertThat(log.admits(200 * MIB, SPACE)).isFalse();

    measure();
    log.onAccepted(MIB);

    assertThat(log.admits(200 * MIB, SPACE)).isTrue();
  }

  private void measure() {
    log.beforeMeasurement();
    log.onMeasured();
  }

  private void assertRoomFor(long bytes) {
    assertThat(log.admits(bytes, SPACE)).isTrue();
    assertThat(log.admits(bytes + 1, SPACE)).isFalse();
  }
}
