/** The state machine of a member's life cycle. */
@NullMarked
package io.replistore.raft.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
