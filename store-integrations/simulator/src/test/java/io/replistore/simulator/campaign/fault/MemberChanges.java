package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;

/** Members join, leave, move and are replaced, by hand or by the autopilot. */
public final class MemberChanges {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);
  private static final int MEMBERS_MAX = 5;

  private final ClusterOperator operator;
  private final Deployment deployment;
  private final SimulatedCluster cluster;
  private final Dice dice;
  private final boolean hasAutopilot;

  /** How many members are to vote. */
  private int voters;

  public MemberChanges(ClusterOperator operator) {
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

  public void awaitSettled() {
    operator.awaitVoters(voters);
  }

  /** Makes one change, and waits until it has taken effect. */
  public void any() {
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

  public SimulatedMember addLearner() {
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

  /** Adds a voter by hand and without a crash, for {@link #removeVoter}. */
  SimulatedMember addVoter() {
    SimulatedMember added = start();
    operator.simulation.note("operator: add " + added);
    operator.inTime(() ->
        repeat(
            added, members -> members.add(idOf(added), deployment.addressOf(added), STEP_TIMEOUT)));
    return added;
  }

  void removeVoter(SimulatedMember added) {
    operator.simulation.note("operator: remove " + added);
    repeat(added, members -> members.remove(idOf(added)));
    cluster.retire(added);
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
      var _ = operator.attempt(removed, store -> store.cluster().membership().leave(STEP_TIMEOUT));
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
      var _ =
          operator.attempt(
              dice.pick(cluster.members()),
              store -> store.cluster().transferLeadership(idOf(target)));
    } catch (InvalidConfigException | MemberNotFoundException e) {
      operator.simulation.note(target + " does not vote");
    }
  }

  /** One member or all of them restart at new addresses, as pods do. */
  public void move() {
    move(drawMoving(), () -> {});
  }

  public List<SimulatedMember> drawMoving() {
    return dice.oneIn(4) ? cluster.members() : dice.some(cluster.members(), 1);
  }

  void move(List<SimulatedMember> moving, Runnable whileDown) {
    dice.sleepUpTo(3_000);
    operator.shutDown(moving);
    moving.forEach(deployment::move);
    whileDown.run();
    moving.forEach(SimulatedMember::restart);
    var _ =
        operator.await(
            cluster.members(),
            store ->
                store.cluster().membership().list().stream()
                    .filter(member -> member.address().equals(deployment.addressOf(moving.get(0))))
                    .findAny());
  }

  /** A learner is cut off during its promotion, so the leader must take that back. */
  void losePromotedLearner() {
    SimulatedMember learner = addLearner();
    awaitSettled();
    SimulatedMember leader = cluster.leader();
    Duration delay = Duration.ofMillis(60);
    SimulatedNetwork network = operator.simulation.network();
    operator
        .othersThan(List.of(leader, learner))
        .forEach(other -> network.delay(leader, other, delay, delay));
    FutureTask<?> promotion = operator.start(() -> promoteOnce(leader, learner));
    operator.simulation.sleep(delay);
    network.isolate(learner);
    operator.until(leader, store -> promotion.isDone());
    operator.inTime(() ->
        operator.retry(
            operator.othersThan(List.of(learner)), store -> store.kv().put("/promotion", "")));
    network.heal();
    cluster.awaitHealthy();
    change("remove", learner, members -> members.remove(idOf(learner)));
    // It is still running, and must stop by itself.
    operator.until(learner, store -> store.status().failure().isPresent());
    cluster.retire(learner);
  }

  private void promoteOnce(SimulatedMember leader, SimulatedMember learner) {
    try {
      var _ =
          operator.attempt(leader, store -> store.cluster().membership().promote(idOf(learner)));
    } catch (LearnerNotReadyException e) {
      operator.simulation.note("operator: " + e.getMessage());
    }
  }

  /**
   * A voter is redeployed with {@code neverVotes}, and the autopilot gives its vote to a learner.
   */
  void demoteVoter() {
    addLearner();
    awaitSettled();
    SimulatedMember demoted = dice.pick(operator.voters());
    deployment.setOptions((name, config) -> {
      if (name.equals(demoted.name())) {
        config.neverVotes();
      }
    });
    demoted.stop();
    demoted.restart();
    operator.until(demoted, store -> store.status().role() == Role.LEARNER);
    awaitSettled();
    cluster.retire(demoted);
  }

  /** A StatefulSet is scaled down while the pods that it stops hold the majority of the votes. */
  void scaleDown() {
    List<SimulatedMember> old = cluster.members();
    // The ledgers of seven members would fill a tiny quota meanwhile.
    StoreLimits limits =
        deployment.plan.tuning().limits().toBuilder()
            .quotaBytes(StoreLimits.DEFAULT.quotaBytes())
            .build();
    // Each zone gets a voter, so the autopilot prefers the high ordinals.
    deployment.setOptions(
        (name, config) -> config.limits(limits).zone(name.matches("n-[34]") ? name : "shared"));
    operator.shutDown(old);
    List<SimulatedMember> pods =
        Stream.of("n-3", "n-4", "n-0", "n-1").map(deployment::add).toList();
    cluster.awaitHealthy();
    List<SimulatedMember> stopped = pods.subList(0, 2);
    operator.until(pods.get(0), store -> operator.voters().containsAll(stopped));
    operator.inTime(this::awaitSettled);
    operator.inTime(stopped.get(0)::stop, stopped.get(1)::stop);
    stopped.forEach(cluster::retire);
    operator.on(pods.get(2), store -> store.kv().put("/scaled-down", ""));
  }

  /** The target drops from five voters to three while one is lost. Then another voter leaves. */
  void removeSurplusVoters() {
    List<SimulatedMember> added = List.of(deployment.add(), deployment.add());
    operator.redeploy(config -> config.voters(5));
    operator.inTime(() -> operator.awaitVoters(5));
    cluster.retire(dice.pick(added));
    operator.redeploy(config -> {});
    operator.inTime(this::awaitSettled);

    SimulatedMember leaving = dice.pick(operator.voters());
    operator.on(leaving, store -> store.cluster().membership().leave(Duration.ofSeconds(30)));
    cluster.retire(leaving);
    assertThat(operator.voters()).containsExactlyInAnyOrderElementsOf(cluster.members());
  }

  public boolean canGrowByPeers() {
    return cluster.members().size() == 1 && !hasAutopilot && !deployment.plan.discovers();
  }

  /** A single instance is redeployed with two more, which are all in {@code peers}. */
  public void growByPeers() {
    operator.simulation.note("operator: lists two more peers");
    SimulatedMember first = cluster.members().get(0);
    first.stop();
    deployment.setFounders(List.of(first, deployment.add(), deployment.add()));
    voters = 3;
    operator.duringFaults(
        Duration.ofSeconds(4),
        () -> {
          dice.some(cluster.members(), 3).forEach(SimulatedMember::restart);
          awaitSettled();
        });
  }

  /**
   * The first founder has run alone, and returns long after the others, which must wait for it. No
   * member may have started before.
   */
  public void growWithLateFounder() {
    List<SimulatedMember> founders = cluster.members();
    SimulatedMember first = founders.get(0);
    List<SimulatedMember> added = founders.subList(1, 3);
    deployment.setFounders(List.of(first));
    first.restart();
    operator.on(first, store -> store.kv().put("/alone", ""));
    first.stop();
    deployment.setFounders(founders);
    added.forEach(SimulatedMember::restart);
    operator.simulation.sleep(Duration.ofSeconds(12));
    first.restart();
    added.forEach(member -> operator.until(member, store -> store.kv().get("/alone").exists()));
    operator.inTime(this::awaitSettled);
  }

  private void begin(String action, SimulatedMember subject) {
    operator.simulation.note("operator: " + action + " " + subject);
    operator.perhapsCrashSoon(
        () -> dice.oneIn(3) ? dice.pick(cluster.members()) : cluster.leader());
  }

  private void change(
      String action, SimulatedMember subject, Function<Membership, List<Member>> request) {
    begin(action, subject);
    repeat(subject, request);
  }

  /**
   * Repeats a change on the members other than its {@code subject}. Only a repetition may find that
   * it has been made already.
   */
  private void repeat(SimulatedMember subject, Function<Membership, List<Member>> request) {
    int[] attempts = {0};
    operator.retry(
        operator.othersThan(List.of(subject)),
        store -> {
          attempts[0]++;
          try {
            var _ = request.apply(store.cluster().membership());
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
