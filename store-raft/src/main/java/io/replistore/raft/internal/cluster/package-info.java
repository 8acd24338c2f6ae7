/** Cluster membership: membership changes, member reports and health. */
@NullMarked
package io.replistore.raft.internal.cluster;

import org.jspecify.annotations.NullMarked;
