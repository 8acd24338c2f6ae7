/** How fit a member is to lead, and which voter should succeed a leader. */
@NullMarked
package io.replistore.raft.internal.io.jraft.fitness;

import org.jspecify.annotations.NullMarked;
