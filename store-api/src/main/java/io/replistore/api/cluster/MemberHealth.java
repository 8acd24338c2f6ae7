package io.replistore.api.cluster;

import java.time.Duration;
import java.util.Optional;

/**
 * The health of one member, as reported by the leader, or by the queried member if there is no
 * leader.
 *
 * @param member the member's name and address, and whether it votes
 * @param condition a summary of the other components
 * @param lag the number of committed log entries that the member had not applied at its last
 *     response; 0 if that is not known
 * @param lastContact the time since the member last responded to the reporting member; empty if it
 *     never did
 * @param lastError why the last probe failed, or why the member cannot reach the leader
 * @param report what the member last reported about itself; empty if it never responded
 */
public record MemberHealth(
    Member member,
    Condition condition,
    long lag,
    Optional<Duration> lastContact,
    Optional<String> lastError,
    Optional<MemberReport> report) {

  /** A summary of what is known about a member. */
  public enum Condition {
    /** The member responds, and is at most 1,000 entries behind. */
    HEALTHY,
    /**
     * The member responds, but is empty, joining, catching up, waiting for its vote, or more than
     * 1,000 entries behind.
     */
    LAGGING,
    /**
     * The member responds, but is behind and has made no progress for a long time. See the leader's
     * log output for details.
     */
    STALLED,
    /** The member responds, and reports that it has stopped itself. */
    STOPPED,
    /** The member has not responded within an election timeout, or it cannot reach the leader. */
    UNREACHABLE
  }
}
