package io.replistore.raft.internal.common.wire;

/**
 * What a member knows to be committed.
 *
 * @param index a committed log index
 * @param term the member's term, read afterwards; so the leader of this term has that entry
 */
public record CommitPoint(long index, long term) {}
