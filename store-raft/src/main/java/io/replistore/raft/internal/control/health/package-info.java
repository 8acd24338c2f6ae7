/** Polls the members, and derives readiness and cluster health. */
@NullMarked
package io.replistore.raft.internal.control.health;

import org.jspecify.annotations.NullMarked;
