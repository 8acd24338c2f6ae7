package io.replistore.api.watch;

/**
 * Receives the signals of one watcher.
 *
 * <ul>
 *   <li>Thread: one of the store's listener threads, not always the same one; one call at a time.
 *   <li>Order: by revision. No change is lost, duplicated or reordered, and all changes of a
 *       revision are in the same signal.
 *   <li>Blocking: allowed, and so is calling the store. Blocking delays this watcher, which later
 *       catches up from the history, but never delays a write or loses an event. A blocked thread
 *       is replaced, so other watch listeners are not delayed unless more than 256 block at the
 *       same time. A call that takes more than 5 seconds is logged. If a watcher falls so far
 *       behind that its next changes are compacted, it receives {@link WatchSignal.Compacted}.
 *   <li>Exceptions: an exception ends the watcher. Its last signal is then {@link
 *       WatchSignal.Closed} with that exception as the cause. An exception from the last signal
 *       itself is only logged.
 *   <li>Last call: exactly one {@link WatchSignal.Compacted} or {@link WatchSignal.Closed}. An end
 *       that the application has not requested raises {@link
 *       io.replistore.api.cluster.Alarm#RECIPE_BLOCKED} until it closes the watcher or watches the
 *       same range again, unless the listener is a {@link WatchHandler} whose own method for that
 *       signal returns normally.
 * </ul>
 *
 * <p>In an in-memory store with a manual clock, the listener runs on the thread that made the write
 * or advanced the clock, before that call returns.
 *
 * <pre>{@code
 * store.watch().prefix("/config/", signal -> signal.events().forEach(System.out::println));
 * }</pre>
 */
@FunctionalInterface
public interface WatchListener {
  /** Handles the next signal. */
  void onSignal(WatchSignal signal);
}
