package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsManySeeds;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.Plan;
import io.replistore.simulator.campaign.check.ServiceCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** One sick member never stops a healthy majority, with default options. */
@NeedsManySeeds
class SickMinorityTest {
  /** Longer than the outage that {@link ServiceCheck} tolerates. */
  private static final Duration PHASE = Duration.ofSeconds(12);

  /** These make every request on the member slow, so the member must raise the alarm. */
  private static final List<LastingFault> BLOCKING =
      List.of(
          LastingFault.SLOW_DISK,
          LastingFault.SLOW_READS,
          LastingFault.SLOW_WRITES,
          LastingFault.HUNG_DISK,
          LastingFault.HUNG_READS,
          LastingFault.HUNG_WRITES);

  /** The others cannot tell these from a member that is down. */
  private static final List<LastingFault> SILENCING =
      List.of(
          LastingFault.ISOLATED,
          LastingFault.CANNOT_SEND,
          LastingFault.CANNOT_RECEIVE,
          LastingFault.PAUSED,
          LastingFault.KILLED,
          LastingFault.FULL_DISK);

  private Simulation simulation;
  private ClusterOperator operator;
  private SimulatedCluster cluster;
  private ServiceCheck service;
  private final Map<SimulatedMember, LastingFault> sick = new LinkedHashMap<>();
  private final List<SimulatedMember> unhealthy = new ArrayList<>();

  @Simulated(seeds = 4)
  void anyMinority_staysSickWhileTheOthersRestart_theMajorityServes(Simulation simulation) {
    Dice dice = new Dice(simulation);
    start(simulation, dice.oneIn(5) ? 5 : 3);
    chooseMinority(dice).forEach(one -> infect(one, dice.pick(List.of(LastingFault.values()))));

    requireServiceThroughChanges(dice);

    finish();
  }

  @Simulated(seeds = 3)
  void oneVoter_runsOutOfSpaceWhileTheOthersRestart_theMajorityServes(Simulation simulation) {
    Dice dice = new Dice(simulation);
    start(simulation, 3);
    SimulatedMember full = dice.pick(cluster.members());
    full.stop();
    Internals.resizeDisk(full, SpaceFault.VOLUME_BYTES, 0);
    full.restart();
    cluster.awaitHealthy();
    if (dice.oneIn(2)) {
      transferTo(full);
    }
    unhealthy.add(full);
    SpaceFault fault = SpaceFault.values()[(int) (simulation.seed() % SpaceFault.values().length)];
    FutureTask<?> filling = operator.start(() -> fault.inject(operator, full, healthy()));
    while (!filling.isDone()) {
      requireService();
    }

    requireServiceThroughChanges(dice);

    assertThat(full.call(() -> full.store().cluster().localHealth().healthy())).isFalse();
    full.kill();
    Internals.endSyncDelays(full);
    Internals.resizeDisk(full, 100 * SpaceFault.VOLUME_BYTES, 0);
    finish();
  }

  @Simulated(seeds = 1)
  void leaderCloses_besideAStalledVoter_choosesTheOtherOne(Simulation simulation) {
    start(simulation, 3);
    SimulatedMember leader = cluster.leader();
    SimulatedMember stalled = operator.othersThan(List.of(leader)).get(0);
    infect(stalled, LastingFault.HUNG_READS);
    requireService();

    leader.stop();
    simulation.sleep(Duration.ofMillis(100));

    SimulatedMember other = operator.othersThan(List.of(leader, stalled)).get(0);
    assertThat(isLeader(other)).isTrue();
    leader.restart();
    requireService();
    finish();
  }

  @Simulated(seeds = 1)
  void stalledVoter_isMadeLeader_givesUpTheTermThatItCannotBegin(Simulation simulation) {
    start(simulation, 3);
    SimulatedMember stalled = operator.follower();
    infect(stalled, LastingFault.HUNG_READS);
    requireService();

    transferTo(stalled);

    requireService();
    finish();
  }

  @Simulated(seeds = 2)
  void allMembers_areEquallySlow_serveAndTheLeadershipDoesNotCircle(Simulation simulation) {
    start(simulation, 3);
    long term = term();
    Duration slow = Duration.ofMillis(800);
    for (SimulatedMember member : cluster.members()) {
      if (simulation.seed() % 2 == 0) {
        member.disk().slowDown(slow);
      } else {
        Internals.slowDownWrites(member, slow);
      }
    }

    service.requireService(operator.deployment.clients.instances(), Duration.ofMinutes(2));

    assertThat(term() - term).as("elections").isLessThan(cluster.members().size());
    finish();
  }

  private void start(Simulation started, int voters) {
    simulation = started;
    simulation.checkInvariants();
    Plan plan = Plan.ofDefaults(voters, Optional.empty(), List.of(Clients.Routing.values()));
    Deployment deployment =
        new Deployment(simulation, plan, store -> operator.deployment.clients.openGateway(store));
    operator = new ClusterOperator(simulation, deployment, Runnable::run);
    cluster = deployment.cluster;
    deployment.setFounders(Stream.generate(deployment::add).limit(voters).toList());
    cluster.awaitHealthy();
    deployment.clients.start((process, store) -> {});
    service = new ServiceCheck(operator);
    simulation.sleep(Duration.ofSeconds(2));
  }

  private List<SimulatedMember> chooseMinority(Dice dice) {
    int count = (cluster.members().size() - 1) / 2;
    List<SimulatedMember> chosen = new ArrayList<>(dice.some(cluster.members(), count));
    if (!chosen.contains(cluster.leader()) && dice.oneIn(2)) {
      chosen.set(0, cluster.leader());
    }
    return chosen;
  }

  private void requireServiceThroughChanges(Dice dice) {
    requireService();
    for (int i = 0; i < 2; i++) {
      if (dice.oneIn(3)) {
        transferTo(dice.pick(cluster.members()));
      } else {
        restart(dice.oneIn(2) ? leader() : dice.pick(healthy()), dice.oneIn(2));
      }
      requireService();
    }
  }

  private void infect(SimulatedMember member, LastingFault fault) {
    simulation.note(member + " stays " + fault);
    fault.inject(simulation.network(), member, operator.othersThan(List.of(member)));
    sick.put(member, fault);
    unhealthy.add(member);
  }

  private List<SimulatedMember> healthy() {
    return operator.othersThan(unhealthy);
  }

  private void requireService() {
    List<SimulatedProcess> users = new ArrayList<>(healthy());
    users.addAll(operator.deployment.clients.processes());
    service.requireService(users, PHASE);
    service.requireHonesty(cluster.members());
  }

  /** The leader if it is healthy, and otherwise any healthy member. */
  private SimulatedMember leader() {
    return healthy().stream()
        .filter(SickMinorityTest::isLeader)
        .findAny()
        .orElseGet(() -> operator.dice.pick(healthy()));
  }

  private static boolean isLeader(SimulatedMember member) {
    return member.call(() -> member.store().status().isLeader());
  }

  private long term() {
    SimulatedMember leader = cluster.leader();
    return leader.call(() -> leader.store().status().term().value());
  }

  /** Fails if the target is too sick to respond. */
  private void transferTo(SimulatedMember target) {
    simulation.note("operator: transfers the leadership to " + target);
    var _ =
        operator.start(() ->
            operator.attempt(
                leader(), store -> store.cluster().transferLeadership(MemberId.of(target.name()))));
  }

  private void restart(SimulatedMember member, boolean isGraceful) {
    if (isGraceful) {
      operator.attempt(member, operator.deployment.clients::closeGateway);
      member.stop();
    } else {
      member.kill();
    }
    operator.dice.sleepUpTo(2_000);
    member.restart();
  }

  private void finish() {
    sick.forEach(this::requireNamed);
    sick.keySet().stream().filter(one -> sick.get(one).hangs()).forEach(SimulatedMember::kill);
    cluster.heal();
    cluster.awaitHealthy();
    service.finish(cluster.leader());
  }

  private void requireNamed(SimulatedMember member, LastingFault fault) {
    if (BLOCKING.contains(fault)) {
      assertThat(member.call(() -> member.store().status().alarms())).contains(Alarm.SLOW_DISK);
    } else if (SILENCING.contains(fault)) {
      SimulatedMember observer = leader();
      assertThat(observer.call(() -> observer.store().cluster().health().members()))
          .filteredOn(one -> one.condition() != MemberHealth.Condition.HEALTHY)
          .extracting(one -> one.member().id().name())
          .contains(member.name());
    }
  }
}
