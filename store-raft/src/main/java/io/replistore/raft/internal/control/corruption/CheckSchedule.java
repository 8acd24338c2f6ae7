package io.replistore.raft.internal.control.corruption;

import io.replistore.core.time.Ticker;
import java.time.Duration;

/**
 * When this member's data is due for the corruption check, and when the member asks the leader for
 * one. Only used by the control loop, except for {@link #onScan}.
 */
final class CheckSchedule {
  /**
   * Data is due this long after a start, because files may have changed in the meantime. Frequent
   * restarts wait for their {@link RestartGap} instead.
   */
  private static final Duration START_DELAY = Duration.ofSeconds(10);

  /**
   * A member that starts without files has none that could have changed. Its check waits until the
   * JIT compiler has done most of its work, because requests queue while both need the CPUs.
   */
  private static final Duration EMPTY_START_DELAY = Duration.ofMinutes(2);

  /** How often a member that remains due asks the same leader again. */
  static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  private final Ticker ticker;
  private final Duration interval;
  private final Standing standing;
  private final RestartGap gap;

  /** A start without applied data begins no gap. */
  private final boolean isRestart;

  /** Whether the next scan is the one that the start has caused without waiting for a gap. */
  private volatile boolean isScanAfterStart;

  private boolean isVerified;
  private long dueNanos;
  private long copiedIndex;
  private long requestedTerm;
  private long requestedNanos;

  /** {@code mayLoadFiles} if the member has a log or a snapshot, or may restore a backup. */
  CheckSchedule(
      Ticker ticker,
      Duration interval,
      Standing standing,
      RestartGap gap,
      boolean isRestart,
      boolean mayLoadFiles) {
    this.ticker = ticker;
    this.interval = interval;
    this.standing = standing;
    this.gap = gap;
    this.isRestart = isRestart;
    boolean waitsForGap = mayWaitForGap() && gap.leftAtStart().compareTo(START_DELAY) > 0;
    this.isScanAfterStart = isRestart && !waitsForGap;
    if (waitsForGap) {
      dueIn(gap.leftAtStart());
      gap.probe();
    } else {
      dueIn(isRestart || mayLoadFiles ? START_DELAY : EMPTY_START_DELAY);
    }
  }

  /** A dispute and a missing witness need a check, whatever it costs. */
  private boolean mayWaitForGap() {
    return isRestart && standing.isWitness() && !standing.isDisputed();
  }

  /** Makes the data due after {@code delay}, or after the interval if that is shorter. */
  void dueIn(Duration delay) {
    dueNanos = ticker.nanos() + atMostInterval(delay);
  }

  /** Whether the data has been verified since the start, and is not due again yet. */
  boolean isUpToDate() {
    return isVerified && ticker.nanos() - dueNanos < 0;
  }

  /** Whether to ask the leader of {@code term} now. If so, the request counts as sent. */
  boolean shouldQuery(long term) {
    long now = ticker.nanos();
    if (copiedIndex != standing.copiedIndex()) {
      // Soon, because the cluster lacks a witness until then. Not at once: a check may stop a
      // damaged voter, so a member that has rejoined should first get its vote back.
      copiedIndex = standing.copiedIndex();
      dueSoon(now);
    } else if (!isVerified && gap.isUnwritable()) {
      dueSoon(now);
    }
    if (now - dueNanos < 0
        || (term == requestedTerm && now - requestedNanos < atMostInterval(RETRY_DELAY))) {
      return false;
    }
    requestedTerm = term;
    requestedNanos = now;
    return true;
  }

  private void dueSoon(long now) {
    dueNanos = now + Math.min(dueNanos - now, atMostInterval(START_DELAY));
  }

  private long atMostInterval(Duration delay) {
    return Math.min(delay.toNanos(), interval.toNanos());
  }

  /** A scan begins. {@code hasSuspects} if it is to confirm a difference. Any thread. */
  void onScan(boolean hasSuspects) {
    if (hasSuspects) {
      gap.clear();
    } else if (isScanAfterStart) {
      gap.onScanAfterStart();
    }
    isScanAfterStart = false;
  }

  /** A majority has delivered the same hash, and this member has delivered one too. */
  void onCompared(boolean isOutvoted) {
    if (isRestart && !isVerified && !isOutvoted) {
      gap.onVerifiedAfterStart();
    }
    isVerified = true;
  }
}
