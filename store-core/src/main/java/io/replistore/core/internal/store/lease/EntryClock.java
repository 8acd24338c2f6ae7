package io.replistore.core.internal.store.lease;

import java.util.Optional;

/** Supplies the time that a leader writes into each log entry, from which TTLs count. */
public interface EntryClock {
  /**
   * The time for an entry that is appended in {@code term} or not at all.
   *
   * @param setsDeadlines whether the entry may grant, renew or checkpoint a lease
   */
  EntryTime timeOfEntry(long term, boolean setsDeadlines);

  /** The entry to append before the next one, if the clock lags and can catch up now. */
  Optional<CatchUp> catchUp(long term);

  /**
   * Whether entries should stop overlapping, so that the clock can catch up between two of them.
   * False while commits are slow, because a write that waited for another one might time out.
   */
  boolean needsDrain();
}
