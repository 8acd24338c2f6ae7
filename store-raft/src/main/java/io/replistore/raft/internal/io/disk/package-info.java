/** The data directory of a member: its identity, the log, the term and the vote. */
@NullMarked
package io.replistore.raft.internal.io.disk;

import org.jspecify.annotations.NullMarked;
