package io.replistore.raft.internal.control.health;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Whether a member keeps up with the log. It remembers the newest known entry as a target, and
 * moves the target on once that is applied, so a busy member that always trails a little keeps up.
 * One entry can take long on all members, so its time counts only while another member is further.
 * Not thread-safe.
 */
final class ApplyProgress {
  private final long graceNanos;
  private final LongSupplier steps;
  private final LongSupplier appliedElsewhere;
  private boolean hasTarget;
  private long target;
  private long targetNanos;
  private long applied;
  private long stepsDone;

  /** When it last applied an entry or a part of one, or had none to apply. */
  private long progressNanos;

  private boolean isOverdue;
  private boolean isCaughtUp;
  private boolean isStalled;

  /**
   * Creates it without a target.
   *
   * @param steps increases while an entry is being applied
   * @param appliedElsewhere the highest index that another member has applied
   */
  ApplyProgress(Duration grace, LongSupplier steps, LongSupplier appliedElsewhere) {
    this.steps = steps;
    this.appliedElsewhere = appliedElsewhere;
    graceNanos = grace.toNanos();
  }

  /** Notes that the member has applied the log up to {@code nowApplied}, of {@code newest}. */
  void observe(long nowApplied, long newest, long nanos) {
    if (!hasTarget) {
      moveTarget(newest, nanos);
    }
    long nowSteps = steps.getAsLong();
    if (nowApplied > applied) {
      applied = nowApplied;
      progressNanos = nanos;
    } else if (nowSteps != stepsDone) {
      targetNanos += appliedElsewhere.getAsLong() > applied ? 0 : nanos - progressNanos;
      progressNanos = nanos;
    }
    stepsDone = nowSteps;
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

  /** A leader has missed no entry, so it is caught up even before it reaches its first target. */
  void observeAsLeader(long nowApplied, long newest, long nanos) {
    observe(nowApplied, newest, nanos);
    isCaughtUp = !isOverdue;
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

  /**
   * Whether it has led or reached a target in time since the last {@link #reset}, and not missed
   * one.
   */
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
