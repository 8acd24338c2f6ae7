package io.replistore.raft.internal.data.propose;

import io.replistore.core.lease.EntryTime;

/** Supplies the time that a leader writes into each log entry, from which TTLs count. */
@FunctionalInterface
public interface EntryClock {
  /** The time for an entry that is appended in {@code term} or not at all. */
  EntryTime timeOfEntry(long term);
}
