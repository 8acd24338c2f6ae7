package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.common.health.MemberState;
import java.util.Optional;

/**
 * A member's response to a status request.
 *
 * @param report its status
 * @param isRequesterRemoved whether it knows that the requester's incarnation has left the cluster
 * @param isRequesterReplaced whether, in addition, the requester's name may return with another
 *     directory
 * @param state its state; empty if its release reports none, or one that this release lacks
 */
public record ReportResponse(
    MemberReport report,
    boolean isRequesterRemoved,
    boolean isRequesterReplaced,
    Optional<MemberState> state) {}
