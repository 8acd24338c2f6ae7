package io.replistore.raft.internal.arrange;

import io.replistore.api.cluster.MemberId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a leader knows when it decides on the next step. All times are those that it has watched
 * itself; see {@link LeaderWatch}.
 *
 * @param votersWanted how many members are to vote; odd
 * @param patience how long a member may be silent before another one takes its place
 * @param learnersMax how many learners there can be
 * @param obstacle why nothing may be done now, whatever else is known; empty if there is no reason
 * @param sinceVotersChanged how long the voters have been the same, and the leader too
 * @param members those of the cluster, this one among them
 * @param newcomers those that want to be taken in, and are reached where they say; in the order in
 *     which they came
 */
public record Situation(
    int votersWanted,
    Duration patience,
    int learnersMax,
    Optional<String> obstacle,
    Duration sinceVotersChanged,
    List<Known> members,
    List<Newcomer> newcomers) {
  /** How often the time of all shorter waits fits into the patience: a minute in 15. */
  private static final int PAUSES_IN_PATIENCE = 15;

  /** The longest pause while a rolling update waits. */
  private static final Duration UPDATE_PAUSE_MAX = Duration.ofSeconds(10);

  /**
   * A member of the cluster.
   *
   * @param id its name
   * @param votes whether it votes now
   * @param wish what it wants to be
   * @param zone where it runs; empty if it does not say
   * @param answers whether it has answered the last question
   * @param lasting for how long that has been so
   * @param progress how much of the data it has
   * @param awaitsReplacement whether it is not ready until a silent voter has been replaced
   */
  public record Known(
      MemberId id,
      boolean votes,
      Wish wish,
      String zone,
      boolean answers,
      Duration lasting,
      Progress progress,
      boolean awaitsReplacement) {
    /** Whether it has not answered for as long as {@code patience}. */
    boolean isSilentFor(Duration patience) {
      return !answers && lasting.compareTo(patience) >= 0;
    }

    /** Whether it has answered each time for as long as {@code patience}. */
    boolean isSteadyFor(Duration patience) {
      return answers && lasting.compareTo(patience) >= 0;
    }

    /** Whether it may vote, now or later. */
    boolean isEligible() {
      return wish == Wish.MAY_VOTE;
    }
  }

  /** What a member wants to be. */
  public enum Wish {
    /** A voter or a learner, as the cluster needs it. */
    MAY_VOTE,
    /** A learner. */
    NEVER_VOTES,
    /** Nothing any more: its application goes for good. */
    LEAVES
  }

  /** How much of the data a member has. */
  public enum Progress {
    /** It is getting the first copy. */
    COPYING,
    /** It has data, but lacks what came later. */
    BEHIND,
    /** It has nearly all. */
    CAUGHT_UP
  }

  /**
   * One that wants to become a member.
   *
   * @param id its name
   * @param address where it was reached
   */
  public record Newcomer(MemberId id, String address) {}

  /** Makes it; collections are copied. */
  public Situation {
    members = List.copyOf(members);
    newcomers = List.copyOf(newcomers);
  }

  /** How long to wait and see whenever something has changed. */
  public static Duration pause(Duration patience) {
    return patience.dividedBy(PAUSES_IN_PATIENCE);
  }

  Duration pause() {
    Duration usual = pause(patience);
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
  Duration voterPatience() {
    return isUpdateWaiting() ? pause() : patience;
  }

  List<Known> voters() {
    return members.stream().filter(Known::votes).toList();
  }

  List<Known> learners() {
    return members.stream().filter(member -> !member.votes()).toList();
  }

  /** Learners that can be given a vote now. */
  List<Known> readyLearners() {
    return learners().stream()
        .filter(Known::isEligible)
        .filter(one -> one.progress() == Progress.CAUGHT_UP)
        .filter(one -> one.isSteadyFor(pause()))
        .toList();
  }
}
