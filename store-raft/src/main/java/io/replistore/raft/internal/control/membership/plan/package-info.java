/** The planner of all membership changes that a leader makes by itself. */
@NullMarked
package io.replistore.raft.internal.control.membership.plan;

import org.jspecify.annotations.NullMarked;
