/** Keeps a member within the space of its volume. */
@NullMarked
package io.replistore.raft.internal.data.space;

import org.jspecify.annotations.NullMarked;
