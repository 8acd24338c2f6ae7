/** Adds, promotes, moves, readmits and removes members. */
@NullMarked
package io.replistore.raft.internal.control.membership.change;

import org.jspecify.annotations.NullMarked;
