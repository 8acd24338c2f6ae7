package io.replistore.core.lease;

import java.util.OptionalLong;

/**
 * The time that a leader writes into a log entry, from which its TTLs count. The replicated clock
 * stays close to it until this entry or a later one is applied.
 */
public interface EntryTime {
  /** Empty if the replicated clock does not run yet. */
  OptionalLong nanos();

  /** The leader has applied the entry. */
  void onApplied();

  /** The entry is certainly not in the log. */
  void onNotProposed();
}
