package io.replistore.core.internal.store.lease;

import java.util.Optional;

/** Supplies the time that a leader writes into each log entry, from which TTLs count. */
public interface EntryClock {
  /** See {@link Lessor#timeOfEntry}. */
  EntryTime timeOfEntry(long term, boolean setsDeadlines);

  /** See {@link Lessor#catchUp}. */
  Optional<CatchUp> catchUp(long term);

  /** See {@link Lessor#needsDrain}. */
  boolean needsDrain();
}
