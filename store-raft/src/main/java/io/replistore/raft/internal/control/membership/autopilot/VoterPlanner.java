package io.replistore.raft.internal.control.membership.autopilot;

import static io.replistore.raft.internal.control.membership.autopilot.AutopilotAction.rest;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange.AddLearner;
import io.replistore.core.internal.store.members.MemberChange.Demote;
import io.replistore.core.internal.store.members.MemberChange.Forget;
import io.replistore.core.internal.store.members.MemberChange.Promote;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Intent;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Known;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Newcomer;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The autopilot's rules, which maintain the configured number of voters. It does not plan ahead: it
 * examines the current state and returns one step, or the reason to do nothing, so a new leader
 * simply continues. The first matching row applies:
 *
 * <pre>
 * condition                                         action
 * ------------------------------------------------  -----------------------------------------------
 * a voter that a {@link ScaleDown} stops gives up   without a pause: demote it if there are too many
 *   its vote, as it does when it closes               voters; otherwise promote a caught-up learner
 *                                                     that the scale-down keeps
 * too many voters                                   forget one that is unreachable for a pause;
 *                                                   otherwise demote one: a permanent learner, then
 *                                                   one that responds only intermittently, then the
 *                                                   last by {@link VoterRanking}
 * an odd number of voters, one is unreachable for   forget the voter; the learner is promoted next
 *   the grace period, and a learner is ready
 * a voter is leaving, has become a permanent        promote the learner; the second row then removes
 *   learner, or is unreachable for the grace          the other voter
 *   period; a learner is ready
 * a voter is leaving, and no learner will be ready  forget it
 * too few voters, and enough ready learners to      promote them, one at a time; to an odd number
 *   make their number odd                             only while all voters are reachable
 * stable for the grace period, but a learner is     promote that learner
 *   better than a voter by {@link VoterRanking}
 * ------------------------------------------------  -----------------------------------------------
 * a learner is leaving, or is unreachable for the   forget it
 *   grace period
 * a newcomer, no free slot, and a learner that is   forget the learner
 *   unreachable for a pause
 * a newcomer and a free slot                        admit it, unless an initial sync is in progress
 * </pre>
 *
 * <p>A <em>pause</em> is 1/15 of the grace period. A learner is <em>ready</em> when it has caught
 * up, has responded for a pause, and may vote. An even number of voters below the target does not
 * wait for the pause, because one more voter leaves its quorum as it is.
 *
 * <p>While a member that has just started waits for an unreachable voter to be replaced, a rolling
 * update is waiting too. A pause is then at most 10 seconds, and replaces the grace period of
 * voters. An unreachable voter among an even number is then forgotten, which never lowers the fault
 * tolerance.
 *
 * <p>It <b>never</b> acts without a quorum of reachable voters, both before and after the step.
 * Apart from the case above, an unreachable voter is only removed if its replacement is ready, and
 * from an even number only once that votes, or harmless failures would add up to a fatal one. From
 * an odd number it is removed first: a promotion would raise the quorum, which would then depend on
 * the new voter. The number of live members does not determine the target number of voters.
 */
public final class VoterPlanner {
  private static final Comparator<Known> LONGEST_FIRST =
      Comparator.comparing(Known::lasting).reversed();

  private final ClusterObservation now;
  private final List<Known> voters;

  private VoterPlanner(ClusterObservation now) {
    this.now = now;
    voters = now.voters();
  }

  public static AutopilotAction next(ClusterObservation now) {
    return new VoterPlanner(now).next();
  }

  private AutopilotAction next() {
    if (now.obstacle().isPresent()) {
      return rest(now.obstacle().get());
    }
    long responding = voters.stream().filter(Known::responds).count();
    if (responding < quorum(voters.size())) {
      return rest("only " + responding + " of " + voters.size() + " voters are reachable");
    }
    AutopilotAction ofVoters = safely(transferVote().orElseGet(this::stepOfVoters));
    return ofVoters.change().isEmpty() ? stepOfLearners().orElse(ofVoters) : ofVoters;
  }

  private static int quorum(int voters) {
    return voters / 2 + 1;
  }

  /** The step, unless too few of the resulting voters are reachable. */
  private AutopilotAction safely(AutopilotAction step) {
    if (step.change().isEmpty()) {
      return step;
    }
    MemberId changed = step.change().get().member();
    int more = step.change().get() instanceof Promote ? 1 : -1;
    long others =
        voters.stream().filter(Known::responds).filter(one -> !one.id().equals(changed)).count();
    long responding = others + (more > 0 ? 1 : 0);
    int after = voters.size() + more;
    return after > 0 && responding >= quorum(after)
        ? step
        : rest(
            "only "
                + responding
                + " of "
                + after
                + " voters would be reachable without "
                + changed);
  }

  private boolean isEven() {
    return voters.size() % 2 == 0;
  }

  /** The voter waits only for seconds, so this skips every pause. */
  private Optional<AutopilotAction> transferVote() {
    ScaleDown down =
        new ScaleDown(now.members().stream().map(Known::id).toList(), now.targetVoters());
    Optional<MemberId> closing =
        first(voters, one -> one.relinquishesVote() && down.stops(one.id())).map(Known::id);
    if (closing.isEmpty()) {
      return Optional.empty();
    }
    String reason = closing.get() + " hands over its vote";
    if (voters.size() > now.targetVoters()) {
      return Optional.of(AutopilotAction.of(new Demote(closing.get()), reason));
    }
    return first(VoterRanking.sort(now.readyLearners(Duration.ZERO)), one -> down.keeps(one.id()))
        .map(learner -> AutopilotAction.of(new Promote(learner.id()), reason));
  }

  private AutopilotAction stepOfVoters() {
    if (!isEven() && isShorter(now.sinceVotersChanged(), now.pause())) {
      return rest("the leader or the voters have just changed");
    }
    boolean hasUselessVoter =
        isEven() && now.isUpdateWaiting() && !voters.stream().allMatch(Known::responds);
    if (voters.size() > now.targetVoters() || hasUselessVoter) {
      return oneVoterLess();
    }
    return replaceVoter()
        .or(this::addVoter)
        .or(this::improve)
        .orElseGet(() -> rest("no change is needed"));
  }

  private static boolean isShorter(Duration one, Duration other) {
    return one.compareTo(other) < 0;
  }

  private AutopilotAction oneVoterLess() {
    Optional<Known> silent = voters.stream().filter(one -> !one.responds()).min(LONGEST_FIRST);
    if (silent.isPresent()) {
      MemberId id = silent.get().id();
      return silent.get().isSilentFor(now.pause())
          ? AutopilotAction.of(
              new Forget(id), "it is unreachable, and there are enough other voters")
          : rest("there is one voter too many, and " + id + " may be down");
    }
    Optional<Known> leaving = first(voters, one -> one.intent() == Intent.LEAVES);
    if (leaving.isPresent()) {
      return AutopilotAction.of(new Forget(leaving.get().id()), "it is leaving");
    }
    List<Known> lastFirst = new ArrayList<>(VoterRanking.sort(voters));
    Collections.reverse(lastFirst);
    Known last =
        first(lastFirst, one -> !one.isEligible())
            .or(() -> first(lastFirst, one -> !one.isSteadyFor(now.pause())))
            .orElseGet(() -> lastFirst.getFirst());
    return AutopilotAction.of(new Demote(last.id()), "there are enough other voters");
  }

  private static Optional<Known> first(List<Known> members, Predicate<Known> which) {
    return members.stream().filter(which).findFirst();
  }

  private Optional<AutopilotAction> replaceVoter() {
    Optional<Known> silent =
        voters.stream().filter(one -> one.isSilentFor(now.voterGracePeriod())).min(LONGEST_FIRST);
    if (silent.isPresent() && !isEven() && bestReady().isPresent()) {
      String reason = "it is unreachable, and " + bestReady().get().id() + " will replace it";
      return Optional.of(AutopilotAction.of(new Forget(silent.get().id()), reason));
    }
    Optional<Known> replaced =
        first(voters, one -> one.intent() == Intent.LEAVES)
            .or(() -> silent)
            .or(() -> first(voters, Known::relinquishesVote));
    return replaced.map(this::replace);
  }

  private AutopilotAction replace(Known voter) {
    String why =
        switch (voter.intent()) {
          case LEAVES -> " is leaving";
          case NEVER_VOTES -> " is configured with neverVotes or is closing";
          case MAY_VOTE -> " is unreachable";
        };
    Optional<Known> ready = bestReady();
    if (ready.isPresent()) {
      return AutopilotAction.of(new Promote(ready.get().id()), voter.id() + why);
    }
    boolean isHopeless =
        now.learners().stream().noneMatch(one -> one.isEligible() && one.responds());
    return voter.intent() == Intent.LEAVES && isHopeless
        ? AutopilotAction.of(new Forget(voter.id()), "it is leaving, and no learner can replace it")
        : rest("voter " + voter.id() + why + ", and no learner is ready to replace it");
  }

  private Optional<Known> bestReady() {
    return VoterRanking.sort(now.readyLearners()).stream().findFirst();
  }

  private Optional<AutopilotAction> addVoter() {
    if (voters.size() >= now.targetVoters()) {
      return Optional.empty();
    }
    int ready = now.readyLearners().size();
    int needed = isEven() ? 1 : 2;
    String reason =
        "the target is " + now.targetVoters() + " voters, but there are only " + voters.size();
    if (!isEven() && !voters.stream().allMatch(Known::responds)) {
      return Optional.of(rest(reason + "; a voter is unreachable, so the quorum must not grow"));
    }
    return Optional.of(
        ready >= needed
            ? AutopilotAction.of(new Promote(bestReady().orElseThrow().id()), reason)
            : rest(reason + "; learners needed: " + needed + ", ready: " + ready));
  }

  private Optional<AutopilotAction> improve() {
    boolean isCalm =
        !isShorter(now.sinceVotersChanged(), now.gracePeriod())
            && voters.stream().allMatch(one -> one.isSteadyFor(now.gracePeriod()));
    if (!isCalm) {
      return Optional.empty();
    }
    List<Known> able =
        now.members().stream()
            .filter(one -> one.votes() || now.readyLearners().contains(one))
            .filter(one -> one.isSteadyFor(now.gracePeriod()))
            .toList();
    return VoterRanking.sort(able).stream()
        .limit(now.targetVoters())
        .filter(one -> !one.votes())
        .findFirst()
        .map(better ->
            AutopilotAction.of(new Promote(better.id()), "this improves the spread of the voters"));
  }

  /** Learners do not count toward a quorum, so their steps only wait for a free slot. */
  private Optional<AutopilotAction> stepOfLearners() {
    List<Known> learners = now.learners();
    Optional<AutopilotAction> leaving =
        first(learners, one -> one.intent() == Intent.LEAVES)
            .map(one -> AutopilotAction.of(new Forget(one.id()), "it is leaving"));
    return leaving
        .or(() -> forgetSilent(learners, now.gracePeriod(), "it is unreachable"))
        .or(() -> admit(learners));
  }

  private static Optional<AutopilotAction> forgetSilent(
      List<Known> learners, Duration gracePeriod, String reason) {
    return learners.stream()
        .filter(one -> one.isSilentFor(gracePeriod))
        .min(LONGEST_FIRST)
        .map(one -> AutopilotAction.of(new Forget(one.id()), reason));
  }

  private Optional<AutopilotAction> admit(List<Known> learners) {
    if (now.newcomers().isEmpty()) {
      return Optional.empty();
    }
    Newcomer newcomer = now.newcomers().getFirst();
    if (learners.size() >= now.learnersMax()) {
      String reason = "it is unreachable, and " + newcomer.id() + " needs its slot";
      return forgetSilent(learners, now.pause(), reason)
          .or(() -> Optional.of(rest("learnersMax leaves no slot for " + newcomer.id())));
    }
    Optional<Known> copying =
        first(
            learners,
            one ->
                one.progress() == Progress.COPYING
                    && one.responds()
                    && !one.isSteadyFor(now.gracePeriod()));
    return Optional.of(
        copying.isPresent()
            ? rest(
                newcomer.id()
                    + " waits until "
                    + copying.get().id()
                    + " has finished its initial sync")
            : AutopilotAction.of(
                new AddLearner(newcomer.id(), newcomer.address()), "it wants to join"));
  }
}
