package io.replistore.api.cluster;

/**
 * A member of the cluster.
 *
 * @param id its name
 * @param address its peer address, as {@code host:port}; empty in a store that is not replicated
 * @param voter whether it votes in elections and counts for the quorum; false for a learner
 */
public record Member(MemberId id, String address, boolean voter) {}
