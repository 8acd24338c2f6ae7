/**
 * Maintains the configured number of voters. {@code VoterPlanner} decides each step as a pure
 * function.
 */
@NullMarked
package io.replistore.raft.internal.control.membership.autopilot;

import org.jspecify.annotations.NullMarked;
