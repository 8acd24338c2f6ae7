/**
 * Ordered byte tables with atomic batches and snapshots: the only interface that higher layers need
 * to a disk or the heap. Independent of revisions, keys and leases.
 */
@NullMarked
package io.replistore.core.internal.store.storage;

import org.jspecify.annotations.NullMarked;
