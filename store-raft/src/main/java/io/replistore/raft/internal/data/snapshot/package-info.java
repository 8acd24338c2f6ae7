/** Saves, verifies and loads snapshots of the state. */
@NullMarked
package io.replistore.raft.internal.data.snapshot;

import org.jspecify.annotations.NullMarked;
