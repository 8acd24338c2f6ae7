package io.replistore.core.internal.recipes.view;

import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.LiveView.State;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state of a view.
 *
 * @param snapshot the entries
 * @param listings how many times the whole range was read
 * @param state the state reported to the application
 * @param failure why listing failed or the view ended; otherwise null
 * @param isReadable false until the first load, and while the range exceeds the limits
 */
record ViewState(
    TreeSnapshot snapshot,
    long listings,
    State state,
    @Nullable StoreException failure,
    boolean isReadable) {
  static final ViewState NONE = new ViewState(TreeSnapshot.EMPTY, 0, State.STARTING, null, false);

  /** Returns a copy, because the code that catches it may add suppressed exceptions. */
  @Override
  public @Nullable StoreException failure() {
    return failure == null ? null : failure.copy();
  }

  boolean isClosed() {
    return state == State.CLOSED;
  }

  boolean isOutgrown() {
    return failure instanceof LimitExceededException;
  }

  ViewState listed(TreeSnapshot read) {
    return new ViewState(read, listings + 1, State.LIVE, null, true);
  }

  /** This member's data stands in for the first listing, which needs a leader. */
  ViewState loadedLocally(TreeSnapshot read) {
    return new ViewState(read, listings, state, null, true);
  }

  /** The range has changed, or is known up to a later revision. */
  ViewState moved(TreeSnapshot next) {
    return new ViewState(next, listings, state, failure, isReadable);
  }

  /**
   * The range must be listed or relisted; {@code why} is the failure of the last attempt, if any.
   */
  ViewState listing(@Nullable StoreException why) {
    State next = listings == 0 ? State.STARTING : State.RELISTING;
    return new ViewState(
        snapshot, listings, next, why, isReadable && !(why instanceof LimitExceededException));
  }

  ViewState closed(@Nullable StoreException why) {
    return new ViewState(snapshot, listings, State.CLOSED, why, isReadable);
  }
}
