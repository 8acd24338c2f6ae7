package io.replistore.raft.internal.wire;

import io.replistore.api.cluster.MemberReport;

/**
 * A member's response to a status request.
 *
 * @param report its status
 * @param isAskerRemoved whether it knows that the requester was removed from the cluster
 */
public record ReportResponse(MemberReport report, boolean isAskerRemoved) {}
