package io.replistore.core.internal.common.threads;

import java.util.concurrent.Executor;

/**
 * Notifies one application listener of changes, one call at a time, so that a blocking listener
 * delays no other. There is no queue: after a slow call, the listener receives the newest state.
 */
public abstract class ListenerNotifier implements AutoCloseable {
  private final String listener;
  private final CoalescingTask turn;
  private volatile boolean ended;

  /**
   * Calls the listener on {@code executor}.
   *
   * @param listener describes the listener in the log
   */
  @SuppressWarnings("this-escape") // The turn does not run before the first notification.
  protected ListenerNotifier(String listener, Executor executor) {
    this.listener = listener;
    this.turn = new CoalescingTask(executor, this::notifyUnlessEnded);
  }

  /** Signals that the state may have changed. The caller must not hold a lock. */
  public final void signal() {
    turn.signal();
  }

  private void notifyUnlessEnded() {
    if (!ended) {
      report();
    }
  }

  /** Reads the newest state and makes a {@link #call} for each change the listener has not seen. */
  protected abstract void report();

  /** Runs {@code call} unless this turn is closed. */
  protected final void call(Runnable call) {
    if (!ended) {
      ListenerCall.run(listener, call);
    }
  }

  /** Prevents further calls from starting. */
  @Override
  public void close() {
    ended = true;
  }
}
