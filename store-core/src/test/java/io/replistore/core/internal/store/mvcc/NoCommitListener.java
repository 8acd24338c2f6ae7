package io.replistore.core.internal.store.mvcc;

import io.replistore.api.watch.Event;
import java.util.List;

/** Ignores all commits. */
public final class NoCommitListener implements CommitListener {
  @Override
  public boolean wantsEvents() {
    return false;
  }

  @Override
  public boolean wantsPrevious() {
    return false;
  }

  @Override
  public void onCommit(long revision, List<Event> events) {}

  @Override
  public void onReset(long revision) {}
}
