package io.replistore.raft.internal.control.corruption;

import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Limits the CPU time of a member's {@link HashScan}s by the pauses between their slices. */
final class ScanPace {
  /** The pause after a slice, in multiples of its duration: a scan takes 10 % of one core. */
  private static final int PAUSE_FACTOR = 9;

  /** A much longer slice has mostly waited for the CPU or the disk, and needs no longer pause. */
  private static final long PAUSE_NANOS_MAX = 20_000_000;

  /**
   * For this long after a start, the first requests and the JIT compiler need the CPUs. A scan at
   * full pace would also make the compiler work on the scan's code before that of the requests.
   */
  private static final Duration WARM_UP = Duration.ofSeconds(30);

  private static final int WARM_UP_SLOWDOWN = 5;

  private final Ticker ticker;
  private final BooleanSupplier isUrgent;
  private final long startNanos;

  /** Scans do not pause while {@code isUrgent} returns true. */
  ScanPace(Ticker ticker, BooleanSupplier isUrgent) {
    this.ticker = ticker;
    this.isUrgent = isUrgent;
    this.startNanos = ticker.nanos();
  }

  Duration pauseAfter(long sliceNanos) {
    if (isUrgent.getAsBoolean()) {
      return Duration.ZERO;
    }
    Duration pause = Duration.ofNanos(Math.min(sliceNanos * PAUSE_FACTOR, PAUSE_NANOS_MAX));
    boolean isWarm = ticker.nanos() - startNanos >= WARM_UP.toNanos();
    return isWarm ? pause : pause.multipliedBy(WARM_UP_SLOWDOWN);
  }
}
