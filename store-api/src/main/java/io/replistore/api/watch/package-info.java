/**
 * Watches: an ordered, gap-free stream of changes that can be resumed from a revision.
 *
 * <ul>
 *   <li>{@link Watches} registers a watch, and returns its {@link Watcher}.
 *   <li>A {@link WatchListener} receives the watcher's signals, or a thread pulls them from a
 *       {@link WatchSource}.
 *   <li>A {@link WatchSignal} carries events, reports progress, or ends the watch.
 * </ul>
 *
 * <p>A listener receives each matching change once, in the order of revisions, and all changes of a
 * revision together. A watcher that cannot continue without a gap ends with a last signal.
 */
@NullMarked
package io.replistore.api.watch;

import org.jspecify.annotations.NullMarked;
