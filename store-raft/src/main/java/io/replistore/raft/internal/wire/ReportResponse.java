package io.replistore.raft.internal.wire;

import io.replistore.api.cluster.MemberReport;
import io.replistore.core.health.MemberState;
import java.util.Optional;

/**
 * A member's response to a status request.
 *
 * @param report its status
 * @param isAskerRemoved whether it knows that the requester was removed from the cluster
 * @param state its state; empty if its release reports none, or one that this release lacks
 */
public record ReportResponse(
    MemberReport report, boolean isAskerRemoved, Optional<MemberState> state) {
  /** A response without a state. */
  public ReportResponse(MemberReport report, boolean isAskerRemoved) {
    this(report, isAskerRemoved, Optional.empty());
  }
}
