package io.replistore.api.coordination;

import io.replistore.api.Bytes;

/**
 * The leader of an election.
 *
 * @param value the value with which the leader joined, or that of its last {@link
 *     Leadership#proclaim}
 * @param token the fencing token of its leadership
 */
public record Leader(Bytes value, FencingToken token) {}
