/**
 * Keys with revisions, on top of an ordered storage.
 *
 * <ul>
 *   <li>{@link MvccStore} owns the storage and the caches, and publishes each commit.
 *   <li>{@link MvccWriter} is the apply thread's batch of uncommitted changes.
 *   <li>{@link ReadView} is one committed state, for readers on any thread.
 *   <li>{@link Compactor} removes compacted versions in the background.
 * </ul>
 *
 * <p><b>Invariant.</b> A view never changes, and never shows part of a request. A commit updates
 * the storage, then the caches, then publishes its view, and only then notifies the watchers.
 */
@NullMarked
package io.replistore.core.internal.store.mvcc;

import org.jspecify.annotations.NullMarked;
