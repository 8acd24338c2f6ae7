package io.replistore.raft.internal.data.propose;

import io.replistore.core.internal.store.lease.CatchUp;
import io.replistore.core.internal.store.lease.EntryClock;
import io.replistore.core.internal.store.lease.EntryTime;
import java.util.Optional;
import java.util.OptionalLong;

/** The clock of a cluster before format 5. */
public final class NoClock implements EntryClock, EntryTime {
  @Override
  public EntryTime timeOfEntry(long term, boolean setsDeadlines) {
    return this;
  }

  @Override
  public Optional<CatchUp> catchUp(long term) {
    return Optional.empty();
  }

  @Override
  public boolean needsDrain() {
    return false;
  }

  @Override
  public OptionalLong nanos() {
    return OptionalLong.empty();
  }

  @Override
  public void onProposed() {}

  @Override
  public void onApplied() {}

  @Override
  public void onNotProposed() {}
}
