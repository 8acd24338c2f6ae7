/** The Raft-replicated store: configuration, opening a member, and disaster recovery. */
@NullMarked
package io.replistore.raft;

import org.jspecify.annotations.NullMarked;
