package io.replistore.raft.internal.control.health;

import java.time.Duration;

/**
 * Whether a member keeps up with the log. It remembers the newest known entry as a target, and
 * moves the target on once that is applied, so a busy member that always trails a little keeps up.
 * Not thread-safe.
 */
final class ApplyProgress {
  private final long graceNanos;
  private boolean hasTarget;
  private long target;
  private long targetNanos;
  private long applied;

  /** When it last applied an entry, or had none to apply. */
  private long progressNanos;

  private boolean isOverdue;
  private boolean isCaughtUp;
  private boolean isStalled;

  ApplyProgress(Duration grace) {
    graceNanos = grace.toNanos();
  }

  /** Notes that the member has applied the log up to {@code nowApplied}, of {@code newest}. */
  void observe(long nowApplied, long newest, long nanos) {
    if (!hasTarget) {
      moveTarget(newest, nanos);
    }
    if (nowApplied > applied) {
      applied = nowApplied;
      progressNanos = nanos;
    }
    target = Math.min(target, newest); // a new leader may truncate uncommitted entries
    if (applied >= target) {
      isCaughtUp = !isOverdue || applied >= newest;
      moveTarget(newest, nanos);
    } else if (nanos - targetNanos >= graceNanos) {
      isOverdue = true;
      isCaughtUp = false;
    }
    isStalled = nanos - progressNanos >= graceNanos;
  }

  private void moveTarget(long index, long nanos) {
    hasTarget = true;
    target = index;
    targetNanos = nanos;
    progressNanos = nanos;
    isOverdue = false;
  }

  /** The member may have missed any number of entries, and has to catch up again. */
  void reset() {
    hasTarget = false;
    isOverdue = false;
    isCaughtUp = false;
    isStalled = false;
  }

  /** Whether it has reached a target in time since the last {@link #reset}, and not missed one. */
  boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Whether it has not reached its target within the grace period. */
  boolean isOverdue() {
    return isOverdue;
  }

  boolean isStalled() {
    return isStalled;
  }
}
