package io.replistore.simulator.campaign.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.StoreInternals;
import io.replistore.simulator.campaign.Tuning;
import io.replistore.simulator.campaign.check.Holders;
import io.replistore.simulator.campaign.check.WriteProbe;
import io.replistore.simulator.campaign.workload.RecipeWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Faults at the moments that leases and reads must survive, which random faults rarely hit. Each
 * begins while the leader has holders, and reads and writes in flight. Needs three voters.
 */
public final class AimedFaults {
  private static final Duration PROBE_TTL = Duration.ofSeconds(10);

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final SimulatedNetwork network;
  private final SimulatedCluster cluster;
  private final Dice dice;
  private final Executor injector;

  /** {@code injector} starts requests, and then runs a fault or a heal. */
  public AimedFaults(ClusterOperator operator, Executor injector) {
    this.operator = operator;
    this.injector = injector;
    simulation = operator.simulation;
    network = simulation.network();
    cluster = operator.cluster;
    dice = operator.dice;
  }

  public void atReplication() {
    dice.sleepUpTo(2_000);
    SimulatedMember leader = cluster.leader();
    SimulatedMember follower = dice.pick(operator.othersThan(List.of(leader)));
    switch (dice.below(14)) {
      case 0, 1 -> isolate(leader);
      case 2, 3 -> deposeUnnoticed(leader);
      case 4, 5 -> {
        injector.execute(leader::kill);
        dice.sleepUpTo(5_000);
      }
      case 6, 7 -> delayAndIsolate(leader, follower);
      case 8 -> loseResponses(leader, follower);
      case 9, 10, 11 -> refuseConnections(leader, follower);
      default -> fillDisk(dice.either(leader, follower));
    }
    injector.execute(cluster::heal);
  }

  /** It still considers itself the leader, but must not acknowledge what needs a quorum. */
  private void isolate(SimulatedMember leader) {
    LeaseId lease = operator.get(store -> store.leases().grant(PROBE_TTL).id());
    injector.execute(() -> network.isolate(leader));
    Tuning tuning = operator.deployment.plan.tuning();
    if (tuning.leaderLeaseReads()) {
      simulation.sleep(Duration.ofMillis(tuning.electionMillis()));
    }
    operator.inTime(
        () -> requireFailure(leader, "a read", store -> store.kv().get("?")),
        () -> requireFailure(leader, "a write", store -> store.kv().put("/minority", "")),
        () -> requireFailure(leader, "a renewal", store -> store.leases().keepAlive(lease)),
        () -> requireFailure(leader, "a TTL query", store -> store.leases().timeToLive(lease)));
  }

  /** Leaves the leader a learner, or one of several voters, whose requests must not confirm it. */
  public void atMinority() {
    List<SimulatedMember> voters = operator.voters();
    SimulatedMember leader = cluster.leader();
    List<SimulatedMember> companions =
        operator.othersThan(voters.size() > 3 ? List.of(leader) : voters);
    if (companions.isEmpty()) {
      return;
    }
    SimulatedMember companion = dice.pick(companions);
    if (dice.oneIn(2)) {
      commitUnnoticed(leader, companion);
      return;
    }
    injector.execute(() -> network.partition(List.of(leader, companion)));
    operator.inTime(() -> requireFailure(companion, "a read", store -> store.kv().get("?")));
    injector.execute(cluster::heal);
  }

  /** The majority commits a write of the minority, which receives nothing from it. */
  private void commitUnnoticed(SimulatedMember leader, SimulatedMember companion) {
    for (SimulatedMember other : operator.othersThan(List.of(leader, companion))) {
      network.cut(other, leader);
      network.cut(other, companion);
    }
    WriteProbe probe = new WriteProbe(operator, companion);
    simulation.sleep(Duration.ofSeconds(6));
    injector.execute(cluster::heal);
    probe.verify();
  }

  private void requireFailure(
      SimulatedMember member, String name, Consumer<ReplicatedStore> request) {
    if (operator.attempt(member, request)) {
      simulation.fail(member + " has acknowledged " + name + " without a quorum");
    }
  }

  /** It resumes with waiting callers, and before any message reports its successor. */
  private void deposeUnnoticed(SimulatedMember leader) {
    injector.execute(leader::pause);
    network.isolate(leader);
    simulation.sleep(RecipeWorkload.TTL);
    dice.sleepUpTo(4_000);
    injector.execute(leader::resume);
    dice.sleepUpTo(500);
  }

  /** The follower acts on old responses, and then gets none for longer than a TTL. */
  private void delayAndIsolate(SimulatedMember leader, SimulatedMember follower) {
    Duration delay = Duration.ofMillis(dice.oneOf(150, 300, 600));
    network.delay(leader, follower, delay.dividedBy(2), delay);
    simulation.sleep(RecipeWorkload.TTL);
    injector.execute(() -> network.isolate(follower));
    simulation.sleep(RecipeWorkload.TTL.plusSeconds(1));
  }

  /**
   * The follower's writes commit without its knowledge, and it may retry them with another leader.
   */
  private void loseResponses(SimulatedMember leader, SimulatedMember follower) {
    injector.execute(() -> network.cut(leader, follower));

    dice.sleepUpTo(3_000);
    if (dice.oneIn(2)) {
      leader.kill();
      dice.sleepUpTo(3_000);
    }
  }

  /**
   * A firewall refuses connections to the live leader, which must keep leading. It may then also
   * reset or refuse the leader's own connections, so that a successor is elected beside it.
   */
  private void refuseConnections(SimulatedMember leader, SimulatedMember follower) {
    List<SimulatedMember> refused =
        dice.oneIn(4) ? List.of(follower) : operator.othersThan(List.of(leader));
    injector.execute(() -> refuseAndRequireSameLeader(refused, leader));
    switch (dice.below(4)) {
      case 0 -> {}
      case 1 -> injector.execute(() -> refused.forEach(to -> Internals.reset(network, leader, to)));
      default ->
          injector.execute(() -> refused.forEach(to -> Internals.refuse(network, leader, to)));
    }
    dice.sleepUpTo(5_000);
  }

  private void refuseAndRequireSameLeader(List<SimulatedMember> refused, SimulatedMember leader) {
    boolean hasLed = leader.store().status().isLeader();
    refused.forEach(other -> Internals.refuse(network, other, leader));
    // Too short for a follower's election timeout to begin and end.
    simulation.sleep(Duration.ofMillis(operator.deployment.plan.tuning().electionMillis() / 2));
    if (hasLed && !leader.store().status().isLeader()) {
      simulation.fail(leader + " was deposed although its heartbeats reached all members");
    }
  }

  /** It reopens its data while it cannot catch up. */
  private void fillDisk(SimulatedMember member) {
    injector.execute(member.disk()::fill);
    dice.sleepUpTo(1_500);
    network.isolate(member);
    member.disk().heal();
    dice.sleepUpTo(dice.oneOf(500, 4_000));
    network.heal();
    // A heal of the cluster would restart it instead.
    operator.inTime(() -> operator.retry(List.of(member), store -> store.kv().get("?")));
  }

  /**
   * Isolates the follower with the slowest clock while it holds a lock, until that has a successor.
   */
  public void atSlowHolder() {
    SimulatedMember leader = cluster.leader();
    SimulatedMember slow =
        Collections.min(
            operator.othersThan(List.of(leader)),
            Comparator.comparingLong(this::measureAMillisecond));
    takeOver(
        lockOn(slow, ReplicatedStore::coordination), slow, leader, () -> network.isolate(slow));
  }

  /**
   * Cuts the renewals of a holder whose last responses are still on their way. Its session has no
   * safety margin, which would hide a TTL that begins with a response.
   */
  public void atLateResponses() {
    SimulatedMember leader = cluster.leader();
    SimulatedMember late = dice.pick(operator.othersThan(List.of(leader)));
    List<Session> sessions = new ArrayList<>();
    HeldLock held =
        lockOn(
            late,
            store -> {
              sessions.add(
                  store
                      .coordination()
                      .openSession(o -> o.ttl(RecipeWorkload.TTL).safetyMargin(Duration.ZERO)));
              return sessions.getLast();
            });
    network.delay(leader, late, Duration.ofMillis(300), Duration.ofMillis(600));
    simulation.sleep(RecipeWorkload.TTL.dividedBy(2));
    takeOver(
        held,
        late,
        leader,
        () -> operator.othersThan(List.of(late)).forEach(other -> network.cut(late, other)));
    operator.attempt(late, store -> sessions.forEach(Session::close));
  }

  /** {@code first} must count as lost when the leader has acquired its lock after the fault. */
  private void takeOver(
      HeldLock first, SimulatedMember member, SimulatedMember leader, Runnable fault) {
    Holders holders =
        new Holders(simulation, operator.deployment.plan.tuning()::clocks, "the probe lock", 1);
    Holders.Holder holder = holders.add(first, 1);
    injector.execute(fault);
    HeldLock second = lockOn(leader, ReplicatedStore::coordination);
    leader.call(holders.add(second, 1)::observe);
    member.call(holder::observe);
    operator.attempt(leader, store -> second.close());
    injector.execute(cluster::heal);
  }

  private long measureAMillisecond(SimulatedMember member) {
    long own = member.call(System::nanoTime);
    Duration start = simulation.elapsed();
    simulation.sleep(Duration.ofMillis(100));
    return (member.call(System::nanoTime) - own) / simulation.elapsed().minus(start).toMillis();
  }

  private HeldLock lockOn(
      SimulatedMember member, Function<ReplicatedStore, SessionRecipes> session) {
    CompletableFuture<HeldLock> held = new CompletableFuture<>();
    operator.inTime(() ->
        operator.retry(
            List.of(member),
            store -> held.complete(session.apply(store).lock("probe").lock(PROBE_TTL))));
    return held.join();
  }

  /**
   * Begins an outage of a member or client at a critical step of {@code workload}.
   *
   * @param mayDamage whether the others can replace the data of any member
   */
  public void atRecipe(RecipeWorkload workload, boolean mayDamage) {
    CompletableFuture<Duration> outage = new CompletableFuture<>();
    workload.trap =
        part ->
            outage.complete(beginOutage(operator.deployment.clients.instanceOf(part), mayDamage));
    for (int left = 50; left > 0 && workload.trap != null; left--) {
      simulation.sleep(Duration.ofMillis(100));
    }
    if (workload.trap == null) {
      simulation.sleep(outage.join());
    }
    workload.trap = null;
    injector.execute(cluster::heal);
  }

  /** Returns its length, which may exceed the timeout of a release, that of a request, or a TTL. */
  private Duration beginOutage(SimulatedProcess instance, boolean mayDamage) {
    // The number of repairs per hour is limited.
    if (mayDamage
        && instance instanceof SimulatedMember member
        && !Internals.isDamaged(member)
        && dice.oneIn(3)) {
      simulation.note("a read on " + member + " meets a damaged block");
      Internals.onDamaged(member);
      StoreInternals.state(member.store()).fail(new CorruptionException("a block is damaged"));
      return Duration.ZERO;
    }
    if (dice.oneIn(3)) {
      operator.othersThan(List.of(instance)).forEach(other -> network.cut(other, instance));
    } else {
      network.isolate(instance);
    }
    return Duration.ofMillis(dice.oneOf(2_500, 5_500, 9_000) + dice.below(1_000));
  }
}
