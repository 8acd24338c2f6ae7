package io.replistore.api.view;

import io.replistore.api.error.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * A listener that is notified when a {@link LiveView} changes.
 *
 * <ul>
 *   <li>Updates: the difference between the latest snapshot and the one that was last reported; the
 *       first call compares with an empty snapshot. A fast listener receives each commit
 *       separately; for a slow one, several commits are coalesced into one update. So a listener
 *       always knows the resulting content, but may miss intermediate versions of a key. If you
 *       need every version, use a watch instead.
 *   <li>Thread: one of the store's listener threads, not always the same one; one call at a time
 *       for each listener. (In an in-memory store with a manual clock: the thread that made the
 *       write, before its call returns.)
 *   <li>Blocking: allowed, and so are calling the store and closing the view. It does not delay the
 *       view, writes or other listeners.
 *   <li>Exceptions: logged; the update is not redelivered.
 *   <li>Last call: {@link #onClosed}, once, unless the subscription was closed before.
 * </ul>
 *
 * <pre>{@code
 * view.addListener(update -> update.changes().forEach(System.out::println));
 * }</pre>
 */
@FunctionalInterface
public interface ViewListener {
  /** Called when the view has changed. The initial content is also reported here, as added. */
  void onChanged(ViewUpdate update);

  /**
   * Called when a leader has confirmed the initial load; see {@link LiveView#ready}. The content of
   * {@code snapshot} was already reported by {@link #onChanged}. A listener that is added later
   * also receives this call, after the current content. Does nothing by default.
   */
  default void onReady(ViewSnapshot snapshot) {}

  /**
   * Called when the view has reloaded its range after missing changes. The differences were already
   * reported by {@link #onChanged}. Does nothing by default.
   */
  default void onRelisted(ViewSnapshot snapshot) {}

  /**
   * Called when the view has ended; its last snapshot can still be read. Does nothing by default.
   *
   * @param failure the cause; null if the view was closed by {@link LiveView#close}
   */
  default void onClosed(@Nullable StoreException failure) {}
}
