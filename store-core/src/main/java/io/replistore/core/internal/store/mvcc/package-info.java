/**
 * Keys with revisions: the index, the reads at a revision, the changes of one batch, compaction and
 * hash.
 */
@NullMarked
package io.replistore.core.internal.store.mvcc;

import org.jspecify.annotations.NullMarked;
