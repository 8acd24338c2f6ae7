package io.replistore.core.internal.store.mvcc;

import io.replistore.api.error.StoreException;
import io.replistore.api.watch.Event;
import java.util.List;

/**
 * Called on the apply thread after each commit; only {@link #onFailure} is also called on other
 * threads. Implementations must return quickly and must not block.
 */
public interface CommitListener {
  /**
   * Whether the listener needs the events; otherwise they are not collected. Called once for each
   * batch.
   */
  boolean wantsEvents();

  /**
   * Whether events should include the previous entry. Called once per batch. If the previous entry
   * is not already in memory, the event still has {@link Event.Previous#NOT_REQUESTED}, and the
   * entry must be read from the history.
   */
  boolean wantsPrevious();

  /** How many bytes of events a batch may hold; see {@link #onLargeCommit}. */
  default long eventBytesMax() {
    return 8L << 20;
  }

  /**
   * The store has reached {@code revision}, which can be read from now on.
   *
   * @param events the changes since the last call, in order; empty if they were not requested
   */
  void onCommit(long revision, List<Event> events);

  /**
   * Like {@link #onCommit}, for a commit whose changes since the last call exceed the heap budget.
   * The changes can be read from the history.
   */
  default void onLargeCommit(long revision) {
    onCommit(revision, List.of());
  }

  /**
   * The store has moved to {@code revision} without a change, and compacted all earlier revisions.
   */
  default void onJump(long revision) {
    onReset(revision);
  }

  /** All content was replaced; the store is at {@code revision} now. */
  void onReset(long revision);

  /**
   * The storage is unreadable or corrupt, so no further read can be trusted. Called on the thread
   * that detected the failure, which holds no lock or view.
   */
  default void onFailure(StoreException cause) {}
}
