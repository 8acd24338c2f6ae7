/**
 * Watch delivery. Reads past changes through its own interface, and does not depend on storage.
 *
 * <ul>
 *   <li>{@link WatchHub} registers watchers, and receives each commit from the apply thread.
 *   <li>{@code FanOut} matches the events of a commit to the synced watchers.
 *   <li>{@code HubWatcher} queues the signals of one watcher.
 *   <li>{@code WatcherTask} calls the listener, or reads the history if the watcher is behind.
 * </ul>
 *
 * <p><b>Invariant.</b> A listener receives every matching event once, in the order of revisions,
 * until its last signal. The apply thread never waits for a listener: a slow watcher catches up
 * from the history.
 */
@NullMarked
package io.replistore.core.internal.store.watch;

import org.jspecify.annotations.NullMarked;
