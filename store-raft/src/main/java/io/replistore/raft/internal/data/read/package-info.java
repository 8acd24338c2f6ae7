/** Linearizable reads: ReadIndex rounds, and the leader lease that makes a round unnecessary. */
@NullMarked
package io.replistore.raft.internal.data.read;

import org.jspecify.annotations.NullMarked;
