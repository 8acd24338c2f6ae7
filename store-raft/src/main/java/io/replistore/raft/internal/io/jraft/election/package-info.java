/**
 * Decides when a member votes or campaigns.
 *
 * <p><b>Invariant.</b> These rules change only when an election starts and who wins it. A member
 * still votes once per term, and only for a candidate whose log is at least as new as its own.
 */
@NullMarked
package io.replistore.raft.internal.io.jraft.election;

import org.jspecify.annotations.NullMarked;
