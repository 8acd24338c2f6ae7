package io.replistore.core.internal.store.lease;

import java.util.OptionalLong;

/**
 * The time that a leader writes into a log entry, from which its TTLs count. If the entry sets
 * deadlines, the replicated clock stays close to it until this entry or one that follows it in the
 * log is applied.
 */
public interface EntryTime {
  /** Empty if the replicated clock does not run yet. */
  OptionalLong nanos();

  /** The entry was passed to the log, so each entry that gets its time from now on follows it. */
  void onProposed();

  /** The leader has applied the entry. */
  void onApplied();

  /** The entry is certainly not in the log. */
  void onNotProposed();
}
