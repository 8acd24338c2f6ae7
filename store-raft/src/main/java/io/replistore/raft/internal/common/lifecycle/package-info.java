/** The state machine of a member's life cycle. */
@NullMarked
package io.replistore.raft.internal.common.lifecycle;

import org.jspecify.annotations.NullMarked;
