package io.replistore.api;

import io.replistore.api.cluster.MemberId;

/**
 * The response header: which member served a request, at which revision and in which term.
 *
 * @param member the member that served the request; for a forwarded write, the leader
 * @param revision for a write, the revision that it created; for any other request, the current
 *     revision of the store when the request was served, even if an older revision was read
 * @param term the Raft term of that member
 */
public record Header(MemberId member, Revision revision, Term term) {}
