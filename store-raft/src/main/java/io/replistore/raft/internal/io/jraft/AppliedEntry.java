package io.replistore.raft.internal.io.jraft;

import io.replistore.core.internal.store.codec.StoreMeta;

/**
 * The last log entry whose effects are in a member's data; index 0 if nothing was applied. The
 * entry is committed, and so is in the log of every later leader.
 */
public record AppliedEntry(long index, long term) {
  /** The entry that is stored with the data; safe on any thread. */
  public static AppliedEntry of(StoreMeta meta) {
    return new AppliedEntry(meta.appliedIndex(), meta.appliedTerm());
  }

  /**
   * Checks that one log can hold both this entry and the given entry: terms never decrease along a
   * log.
   *
   * @param source where the other entry is, such as "the leader's log"
   * @throws io.replistore.api.error.CorruptionException if no log can hold both
   */
  public void requireSameLog(String source, long otherIndex, long otherTerm) {
    boolean isConflict =
        (otherIndex <= index && otherTerm > term) || (otherIndex >= index && otherTerm < term);
    if (index > 0 && isConflict) {
      throw Divergence.failure(
          source + " has term " + otherTerm + " at index " + otherIndex + ", but " + describe());
    }
  }

  public String describe() {
    return "this member has applied index " + index + " with term " + term;
  }
}
