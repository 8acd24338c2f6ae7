package io.replistore.raft.internal.io.jraft;

/**
 * Stores what the corruption check knows about a member's data. By default that does not outlive
 * the member.
 */
public interface DataMarks {
  enum Mark {
    /** The data was built from the log, or verified since it was copied. */
    WITNESS,
    /** Members differed, and no majority has confirmed this member's data since. */
    DISPUTED
  }

  default boolean has(Mark mark) {
    return false;
  }

  /** Durably sets or clears {@code mark}. */
  default void set(Mark mark, boolean isSet) {}
}
