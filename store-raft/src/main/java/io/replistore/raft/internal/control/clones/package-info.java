/** Distinguishes a member that has moved from a copy of one that is still running. */
@NullMarked
package io.replistore.raft.internal.control.clones;

import org.jspecify.annotations.NullMarked;
