/**
 * Stops a second instance of a running member: a copy of its directory, or an empty one with its
 * name.
 */
@NullMarked
package io.replistore.raft.internal.control.clones;

import org.jspecify.annotations.NullMarked;
