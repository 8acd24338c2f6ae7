/**
 * Applies committed Raft entries to the store's state, and saves and loads that state as snapshots.
 */
@NullMarked
package io.replistore.raft.internal.apply;

import org.jspecify.annotations.NullMarked;
