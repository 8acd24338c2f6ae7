/**
 * Requests that only the leader can serve, and the lifecycle of the lessor, which only the leader
 * runs.
 */
@NullMarked
package io.replistore.raft.internal.data.leader;

import org.jspecify.annotations.NullMarked;
