package io.replistore.raft.internal.propose;

import java.util.OptionalLong;

/** Supplies the time that a leader writes into each log entry, from which TTLs count. */
@FunctionalInterface
public interface EntryClock {
  /** The clock of a cluster before format 5. */
  EntryClock NONE = term -> OptionalLong.empty();

  /**
   * The time for an entry that is appended in {@code term} or not at all; empty if it gets none.
   */
  OptionalLong timeNanos(long term);
}
