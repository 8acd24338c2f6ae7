package io.replistore.api.watch;

import io.replistore.api.KeyRange;

/**
 * A registered watch, active until it is closed or ends by itself. Thread-safe; no call blocks. A
 * watcher is not garbage collected while it is open: end it with {@link #close}, or by closing the
 * store.
 */
public interface Watcher extends AutoCloseable {
  /** Returns the range that is watched. */
  KeyRange range();

  /**
   * Requests a {@link WatchSignal.Progress}. The signal is delivered as soon as the listener has
   * received all changes up to the current revision of this member, even if there are none. If the
   * watch starts at a future revision, the signal is delivered when the revision before the start
   * is reached. Does nothing if the watch has ended.
   */
  void requestProgress();

  /**
   * Pauses delivery until {@link #resume}. This provides backpressure for a listener that must not
   * block. A signal that is already in flight still arrives. Changes made in the meantime are
   * delivered later, from the history if necessary; if they have been compacted by then, the
   * watcher may receive {@link WatchSignal.Compacted} after it is resumed. The last signal is
   * delivered even while the watcher is suspended.
   */
  void suspend();

  /** Resumes delivery after {@link #suspend}. */
  void resume();

  /** Returns whether the last signal has been delivered. */
  boolean isEnded();

  /**
   * Ends the watch. Undelivered signals are dropped, and {@link WatchSignal.Closed} is the last
   * one. Does not wait for a running call of the listener. Closing twice does nothing.
   */
  @Override
  void close();
}
