package io.replistore.simulator.campaign;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Members join, leave, move and are replaced, by hand or by the autopilot. */
final class MemberChanges {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);
  private static final int MEMBERS_MAX = 5;

  private final ClusterOperator operator;
  private final Deployment deployment;
  private final SimulatedCluster cluster;
  private final Dice dice;
  private final boolean hasAutopilot;

  /** How many members are to vote. */
  private int voters;

  MemberChanges(ClusterOperator operator) {
    this.operator = operator;
    deployment = operator.deployment;
    cluster = operator.cluster;
    dice = operator.dice;
    hasAutopilot = deployment.plan.hasAutopilot();
    voters = deployment.plan.voters();
  }

  /** After a recovery. The autopilot returns to its own number. */
  void expectVoters(int count) {
    voters = hasAutopilot ? voters : count;
  }

  void awaitSettled() {
    operator.awaitVoters(voters);
  }

  /** Makes one change, and waits until it has taken effect. */
  void any() {
    int choice = dice.below(4);
    if (choice == 0) {
      transferLeadership();
    } else if (choice == 1 && voters >= 3) {
      replace();
    } else if (cluster.members().size() > Math.max(deployment.plan.voters(), dice.oneOf(1, 4))) {
      remove();
    } else {
      add();
    }
    awaitSettled();
  }

  /** A change that the cluster survives even if another member loses its data meanwhile. */
  void harmless() {
    if (cluster.members().size() < MEMBERS_MAX && dice.oneIn(2)) {
      add();
    } else {
      transferLeadership();
    }
  }

  private SimulatedMember start() {
    SimulatedMember added = deployment.add();
    added.restart();
    return added;
  }

  SimulatedMember addLearner() {
    SimulatedMember added = start();
    if (!hasAutopilot) {
      change(
          "add learner",
          added,
          members -> members.addLearner(idOf(added), deployment.addressOf(added)));
    }
    return added;
  }

  private void add() {
    if (hasAutopilot || dice.oneIn(2)) {
      SimulatedMember added = addLearner();
      if (!hasAutopilot && !dice.oneIn(3)) {
        change("promote", added, members -> members.promote(idOf(added)));
        voters++;
      }
    } else {
      SimulatedMember added = start();
      change(
          "add",
          added,
          members -> members.add(idOf(added), deployment.addressOf(added), STEP_TIMEOUT));
      voters++;
    }
  }

  private void remove() {
    List<SimulatedMember> voting = operator.voters();
    boolean hasSpareVoter = voters > deployment.plan.voters() || (hasAutopilot && voters >= 3);
    SimulatedMember removed =
        dice.pick(hasSpareVoter ? cluster.members() : operator.othersThan(voting));
    if (!hasAutopilot) {
      // With fewer than three voters, a forgotten name in peers rightly raises PEERS_MISSING.
      boolean isForGood =
          dice.oneIn(2) || (deployment.plan.voters() < 3 && deployment.isFounder(removed));
      change(
          isForGood ? "remove" : "forget",
          removed,
          members -> isForGood ? members.remove(idOf(removed)) : members.forget(idOf(removed)));
      voters -= voting.contains(removed) ? 1 : 0;
    } else if (dice.oneIn(2)) {
      // One attempt, as in a shutdown hook. If it fails, the autopilot replaces the member.
      begin("leave", removed);
      var unused =
          operator.attempt(removed, store -> store.cluster().membership().leave(STEP_TIMEOUT));
    }
    cluster.retire(removed);
  }

  private void replace() {
    SimulatedMember lost = dice.pick(operator.voters());
    cluster.retire(lost);
    SimulatedMember added = start();
    if (!hasAutopilot) {
      change(
          "replace " + lost + " with",
          added,
          members ->
              members.replace(idOf(lost), idOf(added), deployment.addressOf(added), STEP_TIMEOUT));
    }
  }

  private void transferLeadership() {
    SimulatedMember target = dice.pick(cluster.members());
    begin("transfer leadership to", target);
    try {
      var unused =
          operator.attempt(
              dice.pick(cluster.members()),
              store -> store.cluster().transferLeadership(idOf(target)));
    } catch (InvalidConfigException | MemberNotFoundException e) {
      operator.simulation.note(target + " does not vote");
    }
  }

  /** One member or all of them restart at new addresses, as pods do. */
  void move() {
    dice.sleepUpTo(3_000);
    List<SimulatedMember> moving =
        dice.oneIn(4) ? cluster.members() : dice.some(cluster.members(), 1);
    operator.shutDown(moving);
    moving.forEach(deployment::move);
    moving.forEach(SimulatedMember::restart);
    var unused =
        operator.await(
            cluster.members(),
            store ->
                store.cluster().membership().list().stream()
                    .filter(member -> member.address().equals(deployment.addressOf(moving.get(0))))
                    .findAny());
  }

  boolean canGrowByPeers() {
    return cluster.members().size() == 1 && !hasAutopilot && !deployment.plan.discovers();
  }

  /** A single instance is redeployed with two more, which are all in {@code peers}. */
  void growByPeers() {
    operator.simulation.note("operator: lists two more peers");
    SimulatedMember first = cluster.members().get(0);
    first.stop();
    deployment.setFounders(List.of(first, deployment.add(), deployment.add()));
    voters = 3;
    Runnable growth =
        () -> {
          dice.some(cluster.members(), 3).forEach(SimulatedMember::restart);
          awaitSettled();
        };
    if (deployment.waitsFor(first) && !deployment.plan.restores()) {
      operator.duringFaults(Duration.ofSeconds(4), growth);
    } else {
      operator.inTime(growth);
    }
  }

  private void begin(String action, SimulatedMember subject) {
    operator.simulation.note("operator: " + action + " " + subject);
    operator.perhapsCrashSoon(
        () -> dice.oneIn(3) ? dice.pick(cluster.members()) : cluster.leader());
  }

  /**
   * Repeats a change on the members other than its {@code subject}. Only a repetition may find that
   * it has been made already.
   */
  private void change(
      String action, SimulatedMember subject, Function<Membership, List<Member>> request) {
    begin(action, subject);
    int[] attempts = {0};
    operator.retry(
        operator.othersThan(List.of(subject)),
        store -> {
          attempts[0]++;
          try {
            var unused = request.apply(store.cluster().membership());
          } catch (MemberExistsException
              | NotLearnerException
              | MemberNotFoundException
              | MemberRemovedException e) {
            if (attempts[0] == 1) {
              throw e;
            }
            operator.simulation.note("operator: " + e.getMessage());
          }
        });
  }

  private static MemberId idOf(SimulatedMember member) {
    return MemberId.of(member.name());
  }
}
