package io.replistore.raft.internal.control.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.health.Fact;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Intent;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Known;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Newcomer;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Progress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Instances under an orchestrator that sees only their readiness. The readiness rules and the
 * autopilot are real; Raft is reduced to counting voters. Time advances in seconds.
 */
final class Deployment {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final int CATCH_UP_SECONDS = 3;
  private static final int START_WAIT_SECONDS = 30;

  private final int wanted;
  private final Map<String, Instance> instances = new TreeMap<>();
  private final FailureDetector watch = new FailureDetector(SECOND);
  private @Nullable Instance leader;

  private static final class Instance {
    final MemberId id;
    boolean isMember;
    boolean votes;
    boolean isUp;
    boolean hasLostData;
    boolean isReturning;
    boolean isRejected;
    boolean hasServed;
    int upFor;
    int behindFor;

    Instance(String name) {
      id = MemberId.of(name);
    }

    boolean responds() {
      return isUp && !isRejected && !hasLostData;
    }
  }

  /** A cluster of {@code wanted} voters, named a-0, a-1 and so on, that are all ready. */
  Deployment(int wanted) {
    this.wanted = wanted;
    for (int i = 0; i < wanted; i++) {
      start("a-" + i);
      get("a-" + i).isMember = true;
      get("a-" + i).votes = true;
    }
    pass(Duration.ofMinutes(2));
  }

  private Instance get(String name) {
    return instances.computeIfAbsent(name, Instance::new);
  }

  void start(String name) {
    Instance one = get(name);
    one.isUp = true;
    one.hasServed = false;
    one.upFor = 0;
    one.behindFor = CATCH_UP_SECONDS;
  }

  void stop(String name) {
    get(name).isUp = false;
  }

  void loseData(String name) {
    get(name).hasLostData = true;
  }

  void breakCertificate(String name) {
    get(name).isRejected = true;
  }

  private List<Instance> all(Predicate<Instance> which) {
    return instances.values().stream().filter(which).toList();
  }

  private Set<MemberId> ids(Predicate<Instance> which) {
    return all(which).stream().map(one -> one.id).collect(Collectors.toSet());
  }

  List<String> voters() {
    return all(one -> one.votes).stream().map(one -> one.id.name()).toList();
  }

  boolean hasQuorum() {
    return all(one -> one.votes && one.responds()).size() > voters().size() / 2;
  }

  MemberState state(String name) {
    Instance own = get(name);
    int voters = voters().size();
    boolean isVoterDown = !all(one -> one.votes && !one.responds()).isEmpty();
    Set<Fact> facts = EnumSet.noneOf(Fact.class);
    Map.of(
            Fact.FAILED,
            !own.isUp,
            Fact.NOT_ADMITTED,
            !own.isMember || (own.hasLostData && hasQuorum()),
            Fact.HAS_LEADER,
            hasQuorum() && !own.isRejected,
            Fact.BEHIND,
            own.behindFor > 0,
            Fact.NEEDED_AS_VOTER,
            !own.votes && voters < wanted && (own.isReturning || voters % 2 == 0),
            Fact.VOTER_TO_REPLACE,
            !own.hasServed && isVoterDown && (!own.votes || voters % 2 == 0),
            Fact.HANDSHAKE_FAILS,
            own.isRejected,
            Fact.VOTERS_NOT_STARTED,
            own.upFor >= START_WAIT_SECONDS && !all(one -> one.votes && !one.isUp).isEmpty())
        .forEach((fact, holds) -> {
          if (holds) {
            facts.add(fact);
          }
        });
    return MemberState.of(facts);
  }

  /** Waits as an orchestrator does, and fails if that takes more than a minute. */
  void awaitReady(String name) {
    for (int second = 0; !state(name).isReady(); second++) {
      assertThat(second).as("%s is %s, voters %s", name, state(name), voters()).isLessThan(60);
      tick();
    }
  }

  void pass(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      tick();
    }
  }

  private void tick() {
    all(one -> one.isUp).forEach(one -> one.upFor++);
    if (!hasQuorum()) {
      leader = null;
      return;
    }
    if (leader == null || !leader.votes || !leader.responds()) {
      leader = all(one -> one.votes && one.responds()).get(0);
      watch.begin();
    }
    all(one -> one.isMember && one.isUp && !one.isRejected).forEach(this::replicateTo);
    watch.onRound(SECOND, ids(one -> one.isMember), ids(Instance::responds), ids(one -> one.votes));
    apply(VoterPlanner.next(observation()));
  }

  private void replicateTo(Instance one) {
    one.hasServed |= state(one.id.name()) == MemberState.SERVING;
    if (one.hasLostData) {
      one.hasLostData = false;
      one.isReturning = one.votes;
      one.votes = false;
    } else if (one.behindFor > 0) {
      one.behindFor--;
    } else if (one.isReturning && voters().size() < wanted) {
      one.isReturning = false;
      one.votes = true;
    }
  }

  private ClusterObservation observation() {
    return new ClusterObservation(
        wanted,
        TIMEOUT,
        100,
        Optional.empty(),
        watch.sinceVotersChanged(),
        all(one -> one.isMember).stream().map(this::known).toList(),
        all(one -> !one.isMember && one.isUp && !one.isRejected).stream()
            .map(one -> new Newcomer(one.id, one.id + ":1"))
            .toList());
  }

  private Known known(Instance one) {
    return new Known(
        one.id,
        one.votes,
        Intent.MAY_VOTE,
        "",
        watch.responds(one.id),
        watch.lasting(one.id),
        one.behindFor > 0 ? Progress.BEHIND : Progress.CAUGHT_UP,
        state(one.id.name()) == MemberState.REPLACING_VOTER);
  }

  private void apply(AutopilotAction step) {
    if (step.change().orElse(null) instanceof MemberChange.Promote promote) {
      get(promote.member().name()).votes = true;
    } else if (step.change().orElse(null) instanceof MemberChange.Demote demote) {
      get(demote.member().name()).votes = false;
    } else if (step.change().orElse(null) instanceof MemberChange.Forget forget) {
      get(forget.member().name()).votes = false;
      get(forget.member().name()).isMember = false;
    } else if (step.change().orElse(null) instanceof MemberChange.AddLearner in) {
      get(in.member().name()).isMember = true;
    }
  }
}
