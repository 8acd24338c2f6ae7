package io.replistore.api.cluster;

import java.time.Duration;
import java.util.Optional;

/**
 * The health of one member, as reported by the leader, or by the member that was asked if there is
 * no leader.
 *
 * @param member its name, its address, and whether it votes
 * @param condition a summary of what follows
 * @param lag how many committed entries of the log it had not applied yet when it last answered; 0
 *     if that is not known
 * @param lastContact how long ago it last answered the reporting member; empty if it never did
 * @param lastError why the last attempt to ask it failed, or why it cannot reach the leader
 * @param report what it last reported about itself; empty if it never answered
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
    /** It answers, and is at most 1,000 entries behind. */
    HEALTHY,
    /** It responds, but is joining, catching up, or more than 1,000 entries behind. */
    LAGGING,
    /**
     * It answers, but is behind and has made no progress for a long time. The leader's log file
     * says more.
     */
    STALLED,
    /** It answers, and says that it has stopped itself. */
    STOPPED,
    /** It has not responded within an election timeout, or it cannot reach the leader. */
    UNREACHABLE
  }
}
