/** Changing the members of the cluster. */
@NullMarked
package io.replistore.raft.internal.control.membership;

import org.jspecify.annotations.NullMarked;
