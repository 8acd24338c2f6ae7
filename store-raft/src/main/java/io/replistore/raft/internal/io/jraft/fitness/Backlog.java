package io.replistore.raft.internal.io.jraft.fitness;

/** The age of the oldest entry in a queue, from samples of its two ends. Not thread-safe. */
final class Backlog {
  private long target;
  private long targetNanos;

  /** How long an entry has waited at least, if the work is at {@code done} of {@code wanted}. */
  long ageNanos(long done, long wanted, long nanos) {
    // A new leader can truncate the entry that was the target.
    if (done >= Math.min(target, wanted)) {
      target = wanted;
      targetNanos = nanos;
    }
    return nanos - targetNanos;
  }
}
