package io.replistore.core.crash;

/** Where a process crashes, and on which pass through that point. */
enum CrashPoint {
  /** The changes of an apply are collected, but not written. */
  IN_A_BATCH(500),
  BEFORE_COMMIT(60),
  /** The batch is written, but not yet readable. */
  BETWEEN_COMMIT_AND_PUBLISH(60),
  AFTER_APPLY(60),
  BEFORE_FLUSH(4),
  DURING_FLUSH(4),
  /** The batch is durable, but not yet acknowledged. */
  AFTER_FLUSH(4),
  BEFORE_COMPACTION_BATCH(1),
  IN_A_COMPACTION_BATCH(700),
  BETWEEN_COMPACTION_BATCHES(1),
  AFTER_LAST_COMPACTION_BATCH(2),
  AFTER_COMPACTION_END(1),
  BEFORE_CHECKPOINT(1),
  DURING_CHECKPOINT(1),
  AFTER_CHECKPOINT(1),
  BEFORE_RESTORE(1),
  DURING_RESTORE(1),
  AFTER_RESTORE(1);

  private final int time;

  CrashPoint(int time) {
    this.time = time;
  }

  int time() {
    return time;
  }

  /** Whether the point is in the middle of an operation. */
  boolean isHalfWay() {
    return !name().startsWith("BEFORE_") && !name().startsWith("AFTER_");
  }
}
