/** The control loop, and the planner of all membership changes that a leader makes by itself. */
@NullMarked
package io.replistore.raft.internal.membership.control;

import org.jspecify.annotations.NullMarked;
