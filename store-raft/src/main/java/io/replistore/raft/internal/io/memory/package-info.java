/**
 * A simulated disk on the heap, for tests. It outlives the member, and loses in a crash what a real
 * disk may lose. Whether the log and the vote survive depends on the sync options that Raft is
 * given; the data goes back to its last flush.
 */
@NullMarked
package io.replistore.raft.internal.io.memory;

import org.jspecify.annotations.NullMarked;
