package io.replistore.raft.internal.control.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Intent;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Known;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Newcomer;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One example for each row of the table in {@link VoterPlanner}. */
class VoterPlannerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final Duration LONG = Duration.ofHours(1);
  private static final Duration MINUTES = Duration.ofMinutes(2);
  private static final Duration SECONDS = Duration.ofSeconds(5);

  private final List<Known> members = new ArrayList<>();
  private final List<Newcomer> newcomers = new ArrayList<>();
  private int wanted = 3;
  private int learnersMax = 100;
  private Duration sinceVotersChanged = LONG;
  private Optional<String> obstacle = Optional.empty();

  private void voter(String name, boolean responses, Duration lasting) {
    add(name, true, responses, lasting, Intent.MAY_VOTE, Progress.CAUGHT_UP);
  }

  private void voters(String... names) {
    List.of(names).forEach(name -> voter(name, true, LONG));
  }

  private void learner(String name) {
    learner(name, true, MINUTES);
  }

  private void learner(String name, boolean responses, Duration lasting) {
    add(name, false, responses, lasting, Intent.MAY_VOTE, Progress.CAUGHT_UP);
  }

  private void add(
      String name,
      boolean votes,
      boolean responses,
      Duration lasting,
      Intent intent,
      Progress progress) {
    members.add(new Known(id(name), votes, intent, "", responses, lasting, progress, false));
  }

  private static MemberId id(String name) {
    return MemberId.of(name);
  }

  private AutopilotAction next() {
    return VoterPlanner.next(
        new ClusterObservation(
            wanted, TIMEOUT, learnersMax, obstacle, sinceVotersChanged, members, newcomers));
  }

  private void assertNoStep(String because) {
    assertThat(next().change()).isEmpty();
    assertThat(next().reason()).contains(because);
  }

  private void assertPromotes(String name) {
    assertThat(next().change().orElseThrow())
        .isInstanceOfSatisfying(MemberChange.Promote.class, s -> is(s.member(), name));
  }

  private void assertDemotes(String name) {
    assertThat(next().change().orElseThrow())
        .isInstanceOfSatisfying(MemberChange.Demote.class, s -> is(s.member(), name));
  }

  private void assertForgets(String name) {
    assertThat(next().change().orElseThrow())
        .isInstanceOfSatisfying(MemberChange.Forget.class, s -> is(s.member(), name));
  }

  private static void is(MemberId member, String name) {
    assertThat(member.name()).isEqualTo(name);
  }

  @Test
  void next_allHealthy_doesNothing() {
    voters("a", "b", "c");
    learner("d");
    assertNoStep("no change is needed");
  }

  @Test
  void next_obstacle_blocksAllSteps() {
    voters("a", "b", "c", "d");
    obstacle = Optional.of("held by a");
    assertNoStep("held by a");
  }

  @Test
  void next_tooManyVoters_theLastByNameBecomesALearner() {
    voters("n-2", "n-10", "n-1", "n-9", "n-3");
    assertDemotes("n-10");
  }

  /** A new leader has no long history for any peer, which is no evidence against them. */
  @Test
  void next_tooManyVotersAndANewLeader_theLastByNameBecomesALearner() {
    for (String name : List.of("a", "b", "c", "d")) {
      voter(name, true, SECONDS);
    }
    sinceVotersChanged = SECONDS;
    assertDemotes("d");
  }

  @Test
  void next_tooManyVoters_anUnresponsiveOneIsForgotten() {
    voters("a", "c", "d");
    voter("b", false, MINUTES);
    assertForgets("b");
  }

  /** Without it, the cluster would depend on the one that may be gone. */
  @Test
  void next_tooManyVotersAndOneJustStoppedResponding_waits() {
    voters("a", "c", "d");
    voter("b", false, SECONDS);
    assertNoStep("b may be down");
  }

  @Test
  void next_tooManyVoters_aFlappingOneLosesItsVote() {
    voters("b", "c", "d");
    voter("a", true, SECONDS);
    assertDemotes("a");
  }

  @Test
  void next_voterBrieflyUnresponsive_keepsItsVote() {
    voters("a", "b");
    voter("c", false, MINUTES);
    learner("d");
    assertNoStep("no change is needed");
  }

  @Test
  void next_newMemberAwaitsTheReplacementOfAVoter_waitsTenSecondsInsteadOfTheGracePeriod() {
    Duration ten = Duration.ofSeconds(10);
    voters("a", "b");
    members.add(
        new Known(id("d"), false, Intent.MAY_VOTE, "", true, ten, Progress.CAUGHT_UP, true));
    voter("c", false, SECONDS);
    assertThat(next().change()).isEmpty();

    members.remove(3);
    voter("c", false, ten);
    assertForgets("c");
  }

  /** With four voters, of which one is down, a failure of d would cost the quorum. */
  @Test
  void next_voterUnresponsiveForTheGracePeriod_isRemovedBeforeTheLearnerIsPromoted() {
    voters("a", "b");
    voter("c", false, LONG);
    learner("d");
    assertForgets("c");

    members.remove(2);
    sinceVotersChanged = Duration.ZERO;
    assertPromotes("d");
  }

  /** A new leader has observed no learner for long. */
  @Test
  void next_failoverBetweenRemovalAndPromotion_promotesAtOnce() {
    voters("a", "b");
    learner("d", true, Duration.ZERO);
    sinceVotersChanged = Duration.ZERO;
    assertPromotes("d");
  }

  @Test
  void next_tooFewVotersAndOneIsDown_doesNotRaiseTheQuorum() {
    wanted = 5;
    voters("a", "b");
    voter("c", false, MINUTES);
    learner("d");
    learner("e");
    assertNoStep("the quorum must not grow");
  }

  private void inZone(String name, String zone, boolean votes) {
    members.add(
        new Known(id(name), votes, Intent.MAY_VOTE, zone, true, LONG, Progress.CAUGHT_UP, false));
  }

  private void closing(String name, boolean responses) {
    add(name, true, responses, SECONDS, Intent.NEVER_VOTES, Progress.CAUGHT_UP);
  }

  @Test
  void next_onlyHighOrdinalsAreInOtherZones_zonesDecide() {
    inZone("n-0", "a", true);
    inZone("n-1", "a", true);
    inZone("n-2", "a", false);
    inZone("n-3", "b", true);
    inZone("n-4", "c", false);
    assertPromotes("n-4");
  }

  @Test
  void next_highOrdinalCloses_aLowOneGetsItsVoteWithoutAPause() {
    sinceVotersChanged = Duration.ZERO;
    voters("n-0", "n-3");
    closing("n-4", true);
    inZone("n-5", "c", false);
    add("n-1", false, true, LONG, Intent.MAY_VOTE, Progress.BEHIND);
    learner("n-2", true, Duration.ZERO);
    assertPromotes("n-2");

    members.remove(5);
    voters("n-2");
    assertDemotes("n-4");
  }

  @Test
  void next_highOrdinalClosesWhileAnotherIsDown_isDemotedAtOnce() {
    voters("n-0", "n-1");
    voter("n-3", false, SECONDS);
    closing("n-4", true);
    assertDemotes("n-4");
  }

  @Test
  void next_voterClosedBeforeItsHandover_keepsItsVoteForTheGracePeriod() {
    voters("n-0", "n-3");
    closing("n-4", false);
    learner("n-1");
    assertNoStep("no change is needed");
  }

  /** Otherwise there would be five voters. */
  @Test
  void next_unresponsiveVoterWasReplacedAndThereIsAnotherLearner_isRemovedFirst() {
    voters("a", "b", "d");
    voter("c", false, LONG);
    learner("e");
    assertForgets("c");
  }

  @Test
  void next_voterUnresponsiveForTheGracePeriodAndNoLearnerIsReady_keepsItsVote() {
    voters("a", "b");
    voter("c", false, LONG);
    learner("d", true, SECONDS);
    add("e", false, true, LONG, Intent.NEVER_VOTES, Progress.CAUGHT_UP);
    add("f", false, true, LONG, Intent.MAY_VOTE, Progress.BEHIND);
    assertNoStep("no learner is ready");
  }

  /** c is unresponsive, d has replaced it, and b fails before c is removed. */
  @Test
  void next_tooFewVotersRespond_doesNothing() {
    voters("a", "d");
    voter("b", false, SECONDS);
    voter("c", false, LONG);
    assertNoStep("only 2 of 4 voters are reachable");
  }

  @Test
  void next_someVotersAreDown_stillCountTowardsTheTarget() {
    wanted = 5;
    voters("a", "b", "c");
    voter("d", false, LONG);
    voter("e", false, LONG);
    assertNoStep("no learner is ready");

    wanted = 3;
    assertForgets("d");
  }

  @Test
  void next_oneVoter_waitsForTwoMore() {
    voters("a");
    learner("b");
    assertNoStep("learners needed: 2, ready: 1");

    learner("c");
    assertPromotes("b");
  }

  @Test
  void next_twoVoters_doNotWaitForLong() {
    voters("a", "b");
    learner("c");
    sinceVotersChanged = Duration.ZERO;
    assertPromotes("c");
  }

  @Test
  void next_votersHaveJustChanged_waits() {
    wanted = 5;
    voters("a", "b", "c");
    learner("d");
    learner("e");
    sinceVotersChanged = SECONDS;
    assertNoStep("just changed");
  }

  @Test
  void next_voterLeaves_aReplacementIsPromotedFirst() {
    voters("a", "b");
    add("c", true, true, LONG, Intent.LEAVES, Progress.CAUGHT_UP);
    learner("d", true, SECONDS);
    assertNoStep("c is leaving");

    learner("e");
    assertPromotes("e");

    members.remove(4);
    voters("e");
    assertForgets("c");
  }

  @Test
  void next_oneOfTwoVotersLeaves_theOtherContinuesAlone() {
    voters("a");
    add("b", true, true, LONG, Intent.LEAVES, Progress.CAUGHT_UP);
    assertForgets("b");
  }

  @Test
  void next_onlyVoterLeaves_stays() {
    add("a", true, true, LONG, Intent.LEAVES, Progress.CAUGHT_UP);
    assertNoStep("without a");
  }

  @Test
  void next_voterOptsOut_isDemotedOnlyIfThereIsAReplacement() {
    voters("a", "b");
    add("c", true, true, LONG, Intent.NEVER_VOTES, Progress.CAUGHT_UP);
    assertNoStep("c is configured with neverVotes");

    learner("d");
    assertPromotes("d");

    members.remove(3);
    voters("d");
    assertDemotes("c");
  }

  /**
   * Ordinal 4 has replaced ordinal 2, which is back; a scale-down would remove the highest
   * ordinals.
   */
  @Test
  void next_longStableAndALowerOrdinalIsReady_getsItsVoteBack() {
    voters("n-0", "n-1", "n-4");
    learner("n-2", true, LONG);
    assertPromotes("n-2");

    sinceVotersChanged = MINUTES;
    assertNoStep("no change is needed");
  }

  @Test
  void next_longStableAndAllVotersInOneZone_promotesOneInAnotherZone() {
    for (String name : List.of("a", "b", "c", "d")) {
      String zone = name.equals("d") ? "west" : "east";
      members.add(
          new Known(
              id(name),
              !name.equals("d"),
              Intent.MAY_VOTE,
              zone,
              true,
              LONG,
              Progress.CAUGHT_UP,
              false));
    }
    assertPromotes("d");
  }

  @Test
  void next_learnerUnresponsiveForTheGracePeriod_isForgotten() {
    voters("a", "b", "c");
    learner("d", false, MINUTES);
    assertNoStep("no change is needed");

    learner("e", false, LONG);
    assertForgets("e");
  }

  @Test
  void next_newcomer_isAdmittedIfThereIsSpace() {
    voters("a", "b", "c");
    learner("d");
    newcomers.add(new Newcomer(id("e"), "e:1"));
    assertThat(next())
        .isEqualTo(
            AutopilotAction.of(new MemberChange.AddLearner(id("e"), "e:1"), "it wants to join"));

    learnersMax = 1;
    assertNoStep("no slot for e");

    members.remove(3);
    learner("d", false, MINUTES);
    assertForgets("d");
  }

  @Test
  void next_newcomerWhileAnotherGetsItsFirstCopy_waits() {
    voters("a", "b", "c");
    add("d", false, true, MINUTES, Intent.MAY_VOTE, Progress.COPYING);
    newcomers.add(new Newcomer(id("e"), "e:1"));
    assertNoStep("e waits until d has finished its initial sync");
  }
}
