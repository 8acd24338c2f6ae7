/**
 * The wire format of log commands and of messages between members. Depends only on the API and the
 * engine's value types, and handles arbitrary input safely: every {@code decode} method throws
 * {@link io.replistore.raft.internal.common.wire.MalformedMessageException} if its input is
 * malformed.
 */
@NullMarked
package io.replistore.raft.internal.common.wire;

import org.jspecify.annotations.NullMarked;
