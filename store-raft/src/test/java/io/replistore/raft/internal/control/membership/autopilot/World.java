package io.replistore.raft.internal.control.membership.autopilot;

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
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Instances that start, stop, fail and move between a leader's probe rounds, without Raft. Each
 * step of the leader is checked and then applied immediately.
 */
final class World {
  static final Duration ROUND = Duration.ofSeconds(30);
  static final Duration TIMEOUT = Duration.ofMinutes(15);

  final Random random;
  final int wanted;

  /** Whether the names are those of a StatefulSet: i-0, i-1 and so on. */
  final boolean isNumbered;

  final TreeMap<String, Instance> instances = new TreeMap<>();
  private final int learnersMax;
  private final FailureDetector watch = new FailureDetector(ROUND.multipliedBy(2));
  private Optional<Instance> leader = Optional.empty();
  private int steps;

  enum Place {
    NONE,
    LEARNER,
    VOTER
  }

  /** An application process. */
  static final class Instance {
    final MemberId id;
    final String zone;
    Intent intent = Intent.MAY_VOTE;
    Place place = Place.NONE;
    boolean isUp = true;

    /** Whether it is permanently down. */
    boolean isGone;

    int copyLeft;

    Instance(String name, String zone) {
      id = MemberId.of(name);
      this.zone = zone;
    }

    boolean canVote() {
      return isUp && copyLeft == 0 && intent == Intent.MAY_VOTE;
    }

    int ordinal() {
      return Integer.parseInt(id.name().replaceAll("\\D", ""));
    }

    boolean isVoter() {
      return place == Place.VOTER;
    }
  }

  World(long seed) {
    random = new Random(seed);
    wanted = 1 + 2 * random.nextInt(4);
    isNumbered = random.nextBoolean();
    learnersMax = 1 + random.nextInt(10);
    int founders = 1 + random.nextInt(wanted + 2);
    for (int i = 0; i < founders; i++) {
      arrive().place = Place.VOTER;
    }
  }

  Instance arrive() {
    String name = (isNumbered ? "i-" : "i") + instances.size();
    Instance instance = new Instance(name, "z" + random.nextInt(3));
    instance.copyLeft = random.nextInt(10);
    instances.put(name, instance);
    return instance;
  }

  List<Instance> at(Place place) {
    return instances.values().stream().filter(one -> one.place == place).toList();
  }

  boolean hasQuorum() {
    List<Instance> voters = at(Place.VOTER);
    return voters.stream().filter(one -> one.isUp).count() > voters.size() / 2;
  }

  /** Runs one probe round and returns the leader's step, or empty if there is none. */
  Optional<AutopilotAction> round() {
    if (!hasQuorum()) {
      leader = Optional.empty();
      return Optional.empty();
    }
    if (leader.filter(one -> one.isUp && one.isVoter()).isEmpty()) {
      List<Instance> able = at(Place.VOTER).stream().filter(one -> one.isUp).toList();
      leader = Optional.of(able.get(random.nextInt(able.size())));
      watch.begin();
    }
    List<Instance> members =
        instances.values().stream().filter(i -> i.place != Place.NONE).toList();
    members.stream().filter(one -> one.isUp && one.copyLeft > 0).forEach(one -> one.copyLeft--);
    watch.onRound(
        ROUND,
        members.stream().map(one -> one.id).toList(),
        ids(members.stream().filter(one -> one.isUp).toList()),
        ids(at(Place.VOTER)));
    AutopilotAction step = VoterPlanner.next(observation(members));
    if (step.change().isPresent()) {
      steps++;
      check(step);
      make(step);
    }
    return Optional.of(step);
  }

  private static Set<MemberId> ids(List<Instance> instances) {
    return instances.stream().map(one -> one.id).collect(Collectors.toSet());
  }

  private ClusterObservation observation(List<Instance> members) {
    return new ClusterObservation(
        wanted,
        TIMEOUT,
        learnersMax,
        Optional.empty(),
        watch.sinceVotersChanged(),
        members.stream().map(this::known).toList(),
        at(Place.NONE).stream()
            .filter(one -> one.isUp && one.intent != Intent.LEAVES)
            .map(one -> new Newcomer(one.id, one.id + ":1"))
            .toList());
  }

  private Known known(Instance one) {
    return new Known(
        one.id,
        one.isVoter(),
        one.intent,
        one.zone,
        watch.responds(one.id),
        watch.lasting(one.id),
        one.copyLeft > 0 ? Progress.COPYING : Progress.CAUGHT_UP,
        false);
  }

  private Instance get(MemberId id) {
    return instances.get(id.name());
  }

  private void make(AutopilotAction step) {
    if (step.change().orElse(null) instanceof MemberChange.Promote promote) {
      get(promote.member()).place = Place.VOTER;
    } else if (step.change().orElse(null) instanceof MemberChange.Demote demote) {
      get(demote.member()).place = Place.LEARNER;
    } else if (step.change().orElse(null) instanceof MemberChange.Forget forget) {
      get(forget.member()).place = Place.NONE;
    } else if (step.change().orElse(null) instanceof MemberChange.AddLearner in) {
      get(in.member()).place = Place.LEARNER;
    }
  }

  /** The invariants of every step. */
  private void check(AutopilotAction step) {
    List<Instance> before = at(Place.VOTER);
    List<Instance> after = new ArrayList<>(before);
    if (step.change().orElse(null) instanceof MemberChange.Promote promote) {
      Instance learner = get(promote.member());
      require(learner.place == Place.LEARNER && learner.isUp && learner.copyLeft == 0, step);
      require(learner.intent == Intent.MAY_VOTE, step);
      after.add(learner);
      require(after.size() <= wanted + 1, step);
      // The new voter may fail at once. That risk is unavoidable only for a sole voter, and for one
      // that gives up its vote.
      boolean survives = before.stream().filter(one -> one.isUp).count() > after.size() / 2;
      require(
          survives
              || before.size() == 1
              || before.stream().anyMatch(one -> one.intent != Intent.MAY_VOTE),
          step);
    } else if (step.change().orElse(null) instanceof MemberChange.Demote demote) {
      require(get(demote.member()).isVoter() && before.size() > wanted, step);
      after.remove(get(demote.member()));
    } else if (step.change().orElse(null) instanceof MemberChange.Forget forget) {
      Instance gone = get(forget.member());
      require(gone.place != Place.NONE && (!gone.isUp || gone.intent == Intent.LEAVES), step);
      // Removals must not add up: a voter that may return needs a replacement.
      boolean isReplaced =
          before.size() > wanted
              || (before.size() % 2 == 1 && at(Place.LEARNER).stream().anyMatch(Instance::canVote));
      require(!gone.isVoter() || isReplaced || gone.intent == Intent.LEAVES, step);
      after.remove(gone);
    } else if (step.change().orElse(null) instanceof MemberChange.AddLearner in) {
      require(get(in.member()).place == Place.NONE, step);
      require(at(Place.LEARNER).size() < learnersMax, step);
    }
    require(after.stream().filter(one -> one.isUp).count() > after.size() / 2, step);
  }

  private void require(boolean condition, AutopilotAction step) {
    if (!condition) {
      throw new AssertionError("wrong: " + step + " in " + this);
    }
  }

  int steps() {
    return steps;
  }

  @Override
  public String toString() {
    return "wanted "
        + wanted
        + ", at most "
        + learnersMax
        + " learners: "
        + instances.values().stream()
            .map(one ->
                one.id
                    + "/"
                    + one.zone
                    + " "
                    + one.place
                    + (one.isUp ? "" : " down")
                    + (one.isGone ? " for good" : "")
                    + (one.intent == Intent.MAY_VOTE ? "" : " " + one.intent))
            .collect(Collectors.joining(", "));
  }
}
