package io.replistore.raft.internal.data.propose;

import io.replistore.core.lease.EntryTime;
import java.util.OptionalLong;

/** The clock of a cluster before format 5. */
public final class NoClock implements EntryClock, EntryTime {
  @Override
  public EntryTime timeOfEntry(long term) {
    return this;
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
