/**
 * What this member knows about the others: an immutable table, and the one class that probes them.
 */
@NullMarked
package io.replistore.raft.internal.common.peers;

import org.jspecify.annotations.NullMarked;
