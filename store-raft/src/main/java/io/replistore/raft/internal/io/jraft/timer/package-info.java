/** The timers of a Raft node, and the election timeout that adapts to the network. */
@NullMarked
package io.replistore.raft.internal.io.jraft.timer;

import org.jspecify.annotations.NullMarked;
