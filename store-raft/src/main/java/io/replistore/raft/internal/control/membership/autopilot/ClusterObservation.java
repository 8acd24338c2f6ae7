package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.api.cluster.MemberId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The leader's inputs for its next step. All durations are those that it has observed itself; see
 * {@link FailureDetector}.
 *
 * @param targetVoters the target number of voters; odd
 * @param gracePeriod how long a member may be unreachable before it is replaced
 * @param learnersMax the maximum number of learners
 * @param obstacle a reason that blocks every step; empty if there is none
 * @param sinceVotersChanged the time since the voters or the leader last changed
 * @param members the cluster's members, including this one
 * @param newcomers the instances that want to join and are reachable at their addresses, in arrival
 *     order
 */
public record ClusterObservation(
    int targetVoters,
    Duration gracePeriod,
    int learnersMax,
    Optional<String> obstacle,
    Duration sinceVotersChanged,
    List<Known> members,
    List<Newcomer> newcomers) {
  /** The ratio of the grace period to a pause: 15 minutes give a pause of one minute. */
  private static final int PAUSES_IN_PATIENCE = 15;

  /** The longest pause while a rolling update waits. */
  private static final Duration UPDATE_PAUSE_MAX = Duration.ofSeconds(10);

  /**
   * A member of the cluster.
   *
   * @param votes whether it is a voter now
   * @param intent the role that it requests
   * @param zone its zone; empty if not set
   * @param responds whether it responded to the last poll
   * @param lasting how long {@code responds} has had this value
   * @param progress how much of the data it has
   * @param awaitsReplacement whether it is not ready until an unreachable voter has been replaced
   */
  public record Known(
      MemberId id,
      boolean votes,
      Intent intent,
      String zone,
      boolean responds,
      Duration lasting,
      Progress progress,
      boolean awaitsReplacement) {
    /** Whether it has been unreachable for at least the grace period. */
    boolean isSilentFor(Duration gracePeriod) {
      return !responds && lasting.compareTo(gracePeriod) >= 0;
    }

    /** Whether it has responded to every poll for at least the grace period. */
    boolean isSteadyFor(Duration gracePeriod) {
      return responds && lasting.compareTo(gracePeriod) >= 0;
    }

    /** Whether it asks to be a learner. The request of one that has closed since is stale. */
    boolean relinquishesVote() {
      return responds && intent == Intent.NEVER_VOTES;
    }

    /** Whether it may vote, now or later. */
    boolean isEligible() {
      return intent == Intent.MAY_VOTE;
    }
  }

  /** The role that a member requests. */
  public enum Intent {
    /** A voter or a learner, as the cluster needs. */
    MAY_VOTE,
    /** A learner: by configuration, or because it is closing. */
    NEVER_VOTES,
    /** None: its application is leaving permanently. */
    LEAVES
  }

  /** How much of the data a member has. */
  public enum Progress {
    /** It is in its initial sync. */
    COPYING,
    /** It has data, but is lagging. */
    BEHIND,
    /** It has nearly all data. */
    CAUGHT_UP
  }

  /** An instance that wants to join, and the address where it was reached. */
  public record Newcomer(MemberId id, String address) {}

  public ClusterObservation {
    members = List.copyOf(members);
    newcomers = List.copyOf(newcomers);
  }

  /** The stabilization time after any change. */
  public static Duration pause(Duration gracePeriod) {
    return gracePeriod.dividedBy(PAUSES_IN_PATIENCE);
  }

  Duration pause() {
    Duration usual = pause(gracePeriod);
    return isUpdateWaiting() ? Collections.min(List.of(usual, UPDATE_PAUSE_MAX)) : usual;
  }

  /**
   * Whether a member has started while a voter is silent, and waits for its replacement. A restart
   * does not look like that; an update that gives instances new names does.
   */
  boolean isUpdateWaiting() {
    return members.stream().anyMatch(Known::awaitsReplacement);
  }

  /** How long a voter may be silent before a learner replaces it. */
  Duration voterGracePeriod() {
    return isUpdateWaiting() ? pause() : gracePeriod;
  }

  List<Known> voters() {
    return members.stream().filter(Known::votes).toList();
  }

  List<Known> learners() {
    return members.stream().filter(member -> !member.votes()).toList();
  }

  /** Learners that can be given a vote now. */
  List<Known> readyLearners() {
    int voters = voters().size();
    return readyLearners(voters % 2 == 0 && voters < targetVoters ? Duration.ZERO : pause());
  }

  /** Caught-up learners that may vote and have responded for {@code steady}. */
  List<Known> readyLearners(Duration steady) {
    return learners().stream()
        .filter(Known::isEligible)
        .filter(one -> one.progress() == Progress.CAUGHT_UP)
        .filter(one -> one.isSteadyFor(steady))
        .toList();
  }
}
