/** Polls the members, and derives readiness and cluster health. */
@NullMarked
package io.replistore.raft.internal.membership.health;

import org.jspecify.annotations.NullMarked;
