package io.replistore.raft.internal.arrange;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.arrange.Situation.Known;
import io.replistore.raft.internal.arrange.Situation.Newcomer;
import io.replistore.raft.internal.arrange.Situation.Progress;
import io.replistore.raft.internal.arrange.Situation.Wish;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the wished number of voters. It plans nothing ahead: it looks at the cluster as it is, and
 * names one step, or the reason to rest. So a new leader simply goes on. The first line that is
 * true counts:
 *
 * <pre>
 * what it sees                                      what it does
 * ------------------------------------------------  -----------------------------------------------
 * too many voters                                   forgets one that is silent for a pause;
 *                                                   otherwise makes one a learner: who does not want
 *                                                   to vote, then who answers only now and then,
 *                                                   then the last by {@link Preference}
 * a voter leaves, does not want to vote any more,   lets the learner vote; by the line above the
 *   or is silent for the patience; a ready learner    other one then loses its vote
 * a voter leaves, and nobody will be ready          forgets it
 * too few voters, enough ready learners to make     lets them vote, one after the other
 *   their number odd
 * for the patience all is well, but another voter   lets that one vote
 *   would be better by {@link Preference}
 * ------------------------------------------------  -----------------------------------------------
 * a learner leaves, or is silent for the patience   forgets it
 * a newcomer, and no room, but a learner that is    forgets the learner
 *   silent for a pause
 * a newcomer, and room                              takes it in, if nobody else gets a first copy
 * </pre>
 *
 * <p>A <em>pause</em> is a fifteenth of the patience. A learner is <em>ready</em> when it has
 * caught up, has answered for a pause, and may vote.
 *
 * <p>While a member that has just started waits for a silent voter to be replaced, a rolling update
 * is waiting too. A pause is then 10 seconds at most, and is all the patience that voters get. A
 * silent voter among an even number is then forgotten, which never lowers the fault tolerance.
 *
 * <p><b>Never</b> does it act without a quorum of voters that answer, before and after the step. A
 * silent voter is otherwise only removed when another one is in its place, or harmless failures
 * would add up to a fatal one. How many members are alive does not decide how many should vote.
 */
public final class Arranger {
  private static final Comparator<Known> LONGEST_FIRST =
      Comparator.comparing(Known::lasting).reversed();

  private final Situation now;
  private final List<Known> voters;

  private Arranger(Situation now) {
    this.now = now;
    voters = now.voters();
  }

  /** What to do next. */
  public static Step next(Situation now) {
    return new Arranger(now).next();
  }

  private Step next() {
    if (now.obstacle().isPresent()) {
      return rest(now.obstacle().get());
    }
    long answering = voters.stream().filter(Known::answers).count();
    if (answering < quorum(voters.size())) {
      return rest("only " + answering + " of " + voters.size() + " voters answer");
    }
    Step ofVoters = safely(stepOfVoters());
    return ofVoters instanceof Step.Rest ? stepOfLearners().orElse(ofVoters) : ofVoters;
  }

  private static Step rest(String reason) {
    return new Step.Rest(reason);
  }

  private static int quorum(int voters) {
    return voters / 2 + 1;
  }

  /** The step, unless too few of those that vote afterwards answer. */
  private Step safely(Step step) {
    MemberId changed;
    int more;
    if (step instanceof Step.Promote promote) {
      changed = promote.member();
      more = 1;
    } else if (step instanceof Step.Demote demote) {
      changed = demote.member();
      more = -1;
    } else if (step instanceof Step.Forget forget) {
      changed = forget.member();
      more = -1;
    } else {
      return step;
    }
    long others =
        voters.stream().filter(Known::answers).filter(one -> !one.id().equals(changed)).count();
    long answering = others + (more > 0 ? 1 : 0);
    int after = voters.size() + more;
    return after > 0 && answering >= quorum(after)
        ? step
        : rest("only " + answering + " of " + after + " voters would answer without " + changed);
  }

  private Step stepOfVoters() {
    boolean isEven = voters.size() % 2 == 0;
    if (!isEven && isShorter(now.sinceVotersChanged(), now.pause())) {
      return rest("the leader or the voters have just changed");
    }
    boolean hasUselessVoter =
        isEven && now.isUpdateWaiting() && !voters.stream().allMatch(Known::answers);
    if (voters.size() > now.votersWanted() || hasUselessVoter) {
      return oneVoterLess();
    }
    return replaceVoter()
        .or(this::addVoter)
        .or(this::improve)
        .orElseGet(() -> rest("all is as it should be"));
  }

  private static boolean isShorter(Duration one, Duration other) {
    return one.compareTo(other) < 0;
  }

  private Step oneVoterLess() {
    Optional<Known> silent = voters.stream().filter(one -> !one.answers()).min(LONGEST_FIRST);
    if (silent.isPresent()) {
      MemberId id = silent.get().id();
      return silent.get().isSilentFor(now.pause())
          ? new Step.Forget(id, "it does not answer, and there are enough other voters")
          : rest("there is a voter too many, and " + id + " may be gone");
    }
    Optional<Known> leaving = first(voters, one -> one.wish() == Wish.LEAVES);
    if (leaving.isPresent()) {
      return new Step.Forget(leaving.get().id(), "it leaves");
    }
    List<Known> lastFirst = new ArrayList<>(Preference.sort(voters));
    Collections.reverse(lastFirst);
    Known last =
        first(lastFirst, one -> !one.isEligible())
            .or(() -> first(lastFirst, one -> !one.isSteadyFor(now.pause())))
            .orElseGet(() -> lastFirst.get(0));
    return new Step.Demote(last.id(), "there are enough other voters");
  }

  private static Optional<Known> first(List<Known> members, Predicate<Known> which) {
    return members.stream().filter(which).findFirst();
  }

  private Optional<Step> replaceVoter() {
    Optional<Known> silent =
        voters.stream().filter(one -> one.isSilentFor(now.voterPatience())).min(LONGEST_FIRST);
    Optional<Known> replaced =
        first(voters, one -> one.wish() == Wish.LEAVES)
            .or(() -> silent)
            .or(() -> first(voters, one -> !one.isEligible()));
    return replaced.map(this::replace);
  }

  private Step replace(Known voter) {
    String why =
        switch (voter.wish()) {
          case LEAVES -> " leaves";
          case NEVER_VOTES -> " does not want to vote";
          case MAY_VOTE -> " does not answer";
        };
    Optional<Known> ready = bestReady();
    if (ready.isPresent()) {
      return new Step.Promote(ready.get().id(), voter.id() + why);
    }
    boolean isHopeless =
        now.learners().stream().noneMatch(one -> one.isEligible() && one.answers());
    return voter.wish() == Wish.LEAVES && isHopeless
        ? new Step.Forget(voter.id(), "it leaves, and nobody can take its place")
        : rest("voter " + voter.id() + why + ", and no learner is ready to take its place");
  }

  private Optional<Known> bestReady() {
    return Preference.sort(now.readyLearners()).stream().findFirst();
  }

  private Optional<Step> addVoter() {
    if (voters.size() >= now.votersWanted()) {
      return Optional.empty();
    }
    int ready = now.readyLearners().size();
    int needed = voters.size() % 2 == 0 ? 1 : 2;
    String reason = now.votersWanted() + " are to vote, and only " + voters.size() + " can";
    return Optional.of(
        ready >= needed
            ? new Step.Promote(bestReady().orElseThrow().id(), reason)
            : rest(reason + "; of " + needed + " more that it takes, " + ready + " are ready"));
  }

  private Optional<Step> improve() {
    boolean isCalm =
        !isShorter(now.sinceVotersChanged(), now.patience())
            && voters.stream().allMatch(one -> one.isSteadyFor(now.patience()));
    if (!isCalm) {
      return Optional.empty();
    }
    List<Known> able =
        now.members().stream()
            .filter(one -> one.votes() || now.readyLearners().contains(one))
            .filter(one -> one.isSteadyFor(now.patience()))
            .toList();
    return Preference.sort(able).stream()
        .limit(now.votersWanted())
        .filter(one -> !one.votes())
        .findFirst()
        .map(better -> new Step.Promote(better.id(), "the voters are then spread better"));
  }

  /** Learners count for no quorum, so their steps wait for nothing but room. */
  private Optional<Step> stepOfLearners() {
    List<Known> learners = now.learners();
    Optional<Step> leaving =
        first(learners, one -> one.wish() == Wish.LEAVES)
            .map(one -> new Step.Forget(one.id(), "it leaves"));
    return leaving
        .or(() -> forgetSilent(learners, now.patience(), "it does not answer"))
        .or(() -> takeIn(learners));
  }

  private static Optional<Step> forgetSilent(
      List<Known> learners, Duration patience, String reason) {
    return learners.stream()
        .filter(one -> one.isSilentFor(patience))
        .min(LONGEST_FIRST)
        .map(one -> new Step.Forget(one.id(), reason));
  }

  private Optional<Step> takeIn(List<Known> learners) {
    if (now.newcomers().isEmpty()) {
      return Optional.empty();
    }
    Newcomer newcomer = now.newcomers().get(0);
    if (learners.size() >= now.learnersMax()) {
      String reason = "it does not answer, and " + newcomer.id() + " needs its place";
      return forgetSilent(learners, now.pause(), reason)
          .or(() -> Optional.of(rest("there is no room for " + newcomer.id())));
    }
    Optional<Known> copying =
        first(
            learners,
            one ->
                one.progress() == Progress.COPYING
                    && one.answers()
                    && !one.isSteadyFor(now.patience()));
    return Optional.of(
        copying.isPresent()
            ? rest(newcomer.id() + " waits until " + copying.get().id() + " has its first copy")
            : new Step.TakeIn(newcomer.id(), newcomer.address(), "it wants to join"));
  }
}
