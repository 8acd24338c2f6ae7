/**
 * Ordered byte tables, on a disk or on the heap. Independent of revisions, keys and leases.
 *
 * <ul>
 *   <li>{@link OrderedStorage} is the only interface that higher layers need.
 *   <li>A {@link StorageBatch} collects changes of any {@link Table}.
 *   <li>A {@link StorageSnapshot} is an immutable state for readers.
 * </ul>
 *
 * <p><b>Invariant.</b> A batch is applied atomically. A crash may lose the commits since the last
 * flush, but what survives is always a prefix of the commits.
 */
@NullMarked
package io.replistore.core.internal.store.storage;

import org.jspecify.annotations.NullMarked;
