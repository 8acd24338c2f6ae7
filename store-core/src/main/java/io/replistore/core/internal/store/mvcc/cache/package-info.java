/**
 * The size-bounded heap caches in front of the storage.
 *
 * <ul>
 *   <li>{@link ReadCache} has the newest versions of frequently read keys, for gets.
 *   <li>{@link RangeCache} has repeatedly read ranges, and the most recent changes.
 *   <li>{@link WriteCache} has the metadata that the apply thread needs to change a key.
 * </ul>
 *
 * <p><b>Invariant.</b> A cache is never older than the newest published view, because the apply
 * thread updates the caches first. A reader ignores or undoes whatever is newer than its own
 * revision.
 */
@NullMarked
package io.replistore.core.internal.store.mvcc.cache;

import org.jspecify.annotations.NullMarked;
