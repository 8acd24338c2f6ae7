/** Saves, verifies and loads snapshots of the state. */
@NullMarked
package io.replistore.raft.internal.snapshot;

import org.jspecify.annotations.NullMarked;
