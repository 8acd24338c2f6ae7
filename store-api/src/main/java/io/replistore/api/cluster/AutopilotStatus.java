package io.replistore.api.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The status of the autopilot, as the leader sees it: the voters, the next automatic membership
 * change, and the reason for it.
 *
 * <pre>{@code
 * AutopilotStatus now = store.cluster().membership().autopilotStatus();
 * System.out.println(now.failureTolerance() + " more voters may fail; " + now.reason());
 * }</pre>
 *
 * @param members the members, sorted by name. A learner does not indicate a fault: it is a standby
 *     that replaces a voter when needed
 * @param targetVoters the target number of voters; empty if membership is managed manually
 * @param failureTolerance how many more voters may fail before the quorum is lost. 1 for three
 *     reachable voters, 0 while one of them is down. In a rolling restart, wait until it is back at
 *     its previous value
 * @param waiting instances that are waiting to become members
 * @param pausedBy the member on which {@link Membership#pauseAutopilot} was called; empty if the
 *     autopilot is not paused
 * @param next the step that the leader is executing; empty if it is idle
 * @param reason a human-readable reason for the step, or for being idle
 * @param steps counters of the steps so far
 */
public record AutopilotStatus(
    List<Member> members,
    OptionalInt targetVoters,
    int failureTolerance,
    List<MemberId> waiting,
    Optional<MemberId> pausedBy,
    Optional<Step> next,
    String reason,
    Steps steps) {

  /** Stores unmodifiable copies of the lists. */
  public AutopilotStatus {
    members = List.copyOf(members);
    waiting = List.copyOf(waiting);
  }

  /** A kind of automatic membership change. */
  public enum Action {
    /** Adds an instance as a learner. */
    ADD_LEARNER,
    /** Promotes a learner to a voter. */
    PROMOTE,
    /** Demotes a voter to a learner. */
    DEMOTE,
    /** Removes a member, which may rejoin later. */
    FORGET
  }

  /**
   * An automatic membership change.
   *
   * @param action the kind of change
   * @param member the member that it applies to
   */
  public record Step(Action action, MemberId member) {}

  /**
   * The steps of the current leader since it was elected.
   *
   * @param done the number of completed steps
   * @param failed the number of steps that it had to abandon, and will retry
   * @param sinceLast how long ago the last one ended; empty if there was none
   */
  public record Steps(long done, long failed, Optional<Duration> sinceLast) {
    /** No steps yet. */
    public static final Steps NONE = new Steps(0, 0, Optional.empty());
  }
}
