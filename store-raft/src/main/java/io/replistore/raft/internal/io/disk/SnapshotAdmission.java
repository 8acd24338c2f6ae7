package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a leader's snapshot that does not fit on this member's volume, and backs off. Any thread.
 */
final class SnapshotAdmission {
  private static final Log log = Slf4jLog.of(SnapshotAdmission.class);
  private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(16);

  private final Supplier<OptionalLong> freeBytes;
  private final LongSupplier clock;
  private volatile @Nullable Rejection last;

  private record Rejection(String reason, long atNanos, long pauseNanos, boolean isTooLarge) {}

  SnapshotAdmission(Path directory) {
    this(() -> FreeSpace.of(directory), System::nanoTime);
  }

  SnapshotAdmission(Supplier<OptionalLong> freeBytes, LongSupplier clock) {
    this.freeBytes = freeBytes;
    this.clock = clock;
  }

  /** Whether a snapshot fits. Queries its {@code size} only if the free space is known. */
  boolean admits(LongSupplier size) {
    OptionalLong free = freeBytes.get();
    long needed = free.isPresent() ? size.getAsLong() : 0;
    long room = free.orElse(0);
    // The log that follows needs space too. A rejection makes the leader prepare a smaller
    // snapshot.
    if (needed <= room - room / 4 || (needed <= room && hasWaitedForSmaller())) {
      return true;
    }
    reject("it has " + needed + " bytes, and " + room + " are free", true);
    return false;
  }

  /** The leader has had several attempts, so its data may not allow a smaller snapshot. */
  private boolean hasWaitedForSmaller() {
    return recent().filter(rejection -> rejection.pauseNanos() == PAUSE_NANOS_MAX).isPresent();
  }

  /**
   * A transfer has failed with {@code cause}. A leader of 0.4.0 sends no sizes, and the free space
   * may be unknown.
   */
  void onWriteFailure(IOException cause) {
    if (!isPaused()) {
      reject(StoreException.describe(cause), false);
    }
  }

  private void reject(String cause, boolean isTooLarge) {
    Optional<Rejection> before = recent();
    long pause = before.map(one -> 2 * one.pauseNanos()).orElse(PAUSE_NANOS_MIN);
    String reason =
        "cannot store the leader's snapshot: " + cause + "; free space or enlarge the volume";
    last = new Rejection(reason, clock.getAsLong(), Math.min(pause, PAUSE_NANOS_MAX), isTooLarge);
    if (before.isEmpty()) {
      log.warn("{}", reason);
    }
  }

  void onReceived() {
    last = null;
  }

  /** Whether it is too early for another attempt. */
  boolean isPaused() {
    return recent().filter(one -> ageOf(one) < one.pauseNanos()).isPresent();
  }

  /** Whether the last snapshot was rejected for its size, and not after a failed write. */
  boolean isTooLarge() {
    return recent().filter(Rejection::isTooLarge).isPresent();
  }

  Optional<String> rejection() {
    return recent().map(Rejection::reason);
  }

  /** A rejection expires, because the next leader may send log entries instead. */
  private Optional<Rejection> recent() {
    return Optional.ofNullable(last).filter(one -> ageOf(one) < 4 * PAUSE_NANOS_MAX);
  }

  private long ageOf(Rejection rejection) {
    return clock.getAsLong() - rejection.atNanos();
  }
}
