/**
 * The wire format of log commands and of messages between members. Depends only on the API and the
 * engine's value types.
 *
 * <ul>
 *   <li>{@link CommandCodec} encodes commands, and joins them into log entries.
 *   <li>{@link PeerCall} lists the requests between members, and {@link RpcCodec} frames them.
 *   <li>{@link OutcomeCodec} encodes the leader's response to a forwarded write.
 * </ul>
 *
 * <p><b>Invariant.</b> A format never changes incompatibly, because members read old logs, and two
 * releases share a cluster during an upgrade. Arbitrary input is safe: every {@code decode} method
 * throws {@link MalformedMessageException} if its input is malformed.
 */
@NullMarked
package io.replistore.raft.internal.common.wire;

import org.jspecify.annotations.NullMarked;
