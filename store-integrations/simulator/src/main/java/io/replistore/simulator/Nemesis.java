package io.replistore.simulator;

import io.replistore.api.cluster.Role;
import io.replistore.simulator.device.FaultLog;
import io.replistore.simulator.device.Holds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Chooses and injects faults. Each fault has a number and its own random stream, so a run that
 * leaves one out still plans the same kinds and lengths for the others.
 */
final class Nemesis {
  private static final Duration SHORTEST = Duration.ofMillis(30);

  /** Longer than the default TTL of a session. */
  private static final Duration LONGEST = Duration.ofSeconds(25);

  private static final Duration GAP_MAX = Duration.ofSeconds(3);
  private static final int OVERLAPPING_MAX = 3;
  private static final int RECOVERY_CRASHES_MAX = 8;

  private static final List<Fault> AT_CALLS = List.of(Fault.LATE_RETURN, Fault.UNKNOWN_OUTCOME);

  /** Mostly pauses, because only a holder that survives can act on what it has lost. */
  private static final List<Fault> AT_HOLDERS =
      List.of(Fault.PAUSE, Fault.PAUSE, Fault.PAUSE, Fault.KILL);

  /** How long a successor may need after the TTL: for a failover, and to start its work. */
  private static final Duration TAKEOVER = Duration.ofSeconds(3);

  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private final SimulatedNetwork network;
  private final FaultLog log;
  private final Holds holds;
  private final SplittableRandom seeds;
  private final List<Fault> kinds;
  private final List<Fault> holderKinds;
  private final List<CallFaults> callFaults = new ArrayList<>();
  private final SyncTrap trap;
  private final boolean crashesRecovery;

  /** The stream of the current fault. */
  private Random random;

  /** Each seed uses only some kinds, which finds bugs that need one fault several times. */
  Nemesis(Simulation simulation, SimulatedCluster cluster, List<Fault> allowed) {
    this.simulation = simulation;
    this.cluster = cluster;
    network = simulation.network();
    log = simulation.world().faults();
    holds = simulation.world().holds();
    seeds = new SplittableRandom(simulation.seed() + ((long) log.nextStream() << 48));
    random = new Random(seeds.nextLong());
    List<Fault> shuffled = new ArrayList<>(allowed);
    shuffled.removeAll(AT_CALLS);
    Collections.shuffle(shuffled, random);
    kinds = new ArrayList<>(shuffled.subList(0, Math.min(shuffled.size(), 2 + random.nextInt(6))));
    holderKinds =
        random.nextInt(4) > 0 ? AT_HOLDERS.stream().filter(allowed::contains).toList() : List.of();
    trap = new SyncTrap(simulation);
    crashesRecovery = allowed.contains(Fault.KILL) && random.nextInt(3) == 0;
    for (Fault kind : AT_CALLS) {
      if (allowed.contains(kind) && (shuffled.isEmpty() || random.nextInt(3) > 0)) {
        if (kind == Fault.LATE_RETURN
            && allowed.contains(Fault.KILL)
            && !kinds.contains(Fault.KILL)) {
          kinds.add(Fault.KILL); // Only a restart exposes the calls of the startup code.
        }
        int number = log.nextNumber();
        Random own = new Random(seeds.nextLong());
        if (log.isSelected(number)) {
          callFaults.add(
              new CallFaults(
                  simulation.world(), kind, number, own, name -> isMember(cluster, name)));
        }
      }
    }
  }

  private static boolean isMember(SimulatedCluster cluster, String name) {
    return cluster.members().stream().anyMatch(member -> member.name().equals(name));
  }

  void run(Duration duration, Executor injector) {
    callFaults.forEach(CallFaults::start);
    try {
      if (kinds.isEmpty()) {
        simulation.sleep(duration);
      } else {
        injectUntil(simulation.elapsed().plus(duration), injector);
      }
    } finally {
      callFaults.forEach(CallFaults::stop);
    }
  }

  private void injectUntil(Duration end, Executor injector) {
    int active = 0;
    while (simulation.elapsed().compareTo(end) < 0) {
      random = new Random(seeds.nextLong());
      boolean heals = random.nextInt(3) > 0 || ++active == OVERLAPPING_MAX;
      trap.observe(cluster.members());
      Duration length = injectNext(injector, end.minus(simulation.elapsed()));
      simulation.sleep(Collections.min(List.of(length, end.minus(simulation.elapsed()))));
      if (heals) {
        injector.execute(cluster::heal);
        active = 0;
        if (crashesRecovery) {
          crashDuringRecovery();
        }
      }
    }
  }

  /** Returns how long the fault should last. */
  private Duration injectNext(Executor injector, Duration left) {
    int number = log.nextNumber();
    // Most failovers take a second or two, and most bugs are near them.
    Duration length =
        random.nextInt(4) == 0
            ? Duration.ofMillis(random.nextLong(LONGEST.toMillis() / 3, LONGEST.toMillis()))
            : between(SHORTEST, Duration.ofSeconds(6));
    if (random.nextInt(3) == 0 && holds.isUsed() && !holderKinds.isEmpty()) {
      Fault kind = pick(holderKinds);
      Duration pastTtl =
          between(holds.ttl(), holds.ttl().multipliedBy(3).dividedBy(2)).plus(TAKEOVER);
      boolean outlastsTtl = random.nextInt(4) > 0 && pastTtl.compareTo(left) < 0;
      simulation.sleep(between(SHORTEST, GAP_MAX));
      injector.execute(() -> inject(number, kind, awaitHolder(kind).orElseGet(this::target)));
      return outlastsTtl ? pastTtl : length;
    }
    Fault kind = pick(kinds);
    if (random.nextInt(3) == 0) {
      injector.execute(() -> inject(number, kind, awaitRareSync().orElseGet(this::target)));
    } else {
      simulation.sleep(between(SHORTEST, GAP_MAX));
      injector.execute(() -> inject(number, kind, target()));
    }
    return length;
  }

  /** Kills members between the steps of what follows a fault: restarts, votes and snapshots. */
  private void crashDuringRecovery() {
    int number = log.nextNumber();
    random = new Random(seeds.nextLong());
    for (int left = random.nextInt(RECOVERY_CRASHES_MAX + 1); left > 0; left--) {
      Optional<SimulatedMember> caught = awaitRareSync();
      if (caught.isEmpty() || !log.isSelected(number)) {
        return;
      }
      inject(number, Fault.KILL, caught.get());
      caught.get().restart();
    }
  }

  private Optional<SimulatedMember> awaitHolder(Fault kind) {
    return new HolderTrap(simulation, cluster.members(), random, kind == Fault.KILL)
        .await(GAP_MAX)
        .filter(member -> cluster.members().contains(member))
        .or(this::anyHolder);
  }

  private Optional<SimulatedMember> anyHolder() {
    List<SimulatedMember> holders =
        cluster.members().stream().filter(member -> holds.isHolder(member.name())).toList();
    return holders.isEmpty() ? Optional.empty() : Optional.of(pick(holders));
  }

  private Optional<SimulatedMember> awaitRareSync() {
    // The test may have retired the member meanwhile.
    return trap.await(GAP_MAX).filter(member -> cluster.members().contains(member));
  }

  private SimulatedMember target() {
    SimulatedMember any = pick(cluster.members());
    if (random.nextBoolean()) {
      return cluster.findLeader().orElse(any);
    }
    return random.nextBoolean() ? anyHolder().orElse(any) : any;
  }

  private void inject(int number, Fault kind, SimulatedMember target) {
    if (!log.isSelected(number)) {
      return;
    }
    log.add(number, kind.name());
    switch (kind) {
      case KILL -> target.kill();
      case KILL_ALL -> cluster.members().forEach(SimulatedMember::kill);
      case STOP -> target.stop();
      case PAUSE -> target.pause();
      case STALL -> target.stallThreads(between(Duration.ofMillis(200), Duration.ofSeconds(5)));
      case CLOCK_SKEW ->
          target.skewClock(
              between(Duration.ofSeconds(1), Duration.ofDays(1))
                  .multipliedBy(random.nextBoolean() ? 1 : -1));
      case PARTITION -> partition(target);
      case ONE_WAY -> cutOneWay(target);
      case DELAY -> {
        Duration max = between(Duration.ofMillis(10), Duration.ofSeconds(2));
        forEachLink(target, (from, to) -> network.delay(from, to, max.dividedBy(10), max));
      }
      case LOSS -> {
        double probability = random.nextDouble(0.02, 0.4);
        forEachLink(target, (from, to) -> network.drop(from, to, probability));
      }
      case SLOW_DISK -> target.disk().slowDown(between(SHORTEST, Duration.ofSeconds(3)));
      case FULL_DISK -> target.disk().fill();
      case FAILING_DISK -> target.disk().fail();
      case FAILING_SYNC -> failOneSync(target);
      case SLOW_READS ->
          target.disk().slowDownReads(between(Duration.ofMillis(300), Duration.ofSeconds(3)));
      case LOST_DISK -> destroyData(target, target.disk()::lose);
      case ROLLED_BACK_DISK -> rollBack(target);
      case LATE_RETURN, UNKNOWN_OUTCOME ->
          throw new IllegalArgumentException(kind + " has no target");
    }
  }

  /** Waits for the failure, because few faults last long enough for requests to be sent again. */
  private void failOneSync(SimulatedMember target) {
    Duration stall =
        Duration.ofMillis(
            random.nextInt(3) == 0 ? random.nextInt(200) : random.nextInt(5_000, 10_000));
    target.disk().failOneSync(stall);
    Duration latest = simulation.elapsed().plus(stall).plus(GAP_MAX);
    simulation.sleep(stall);
    while (target.disk().drive().isHanging() && simulation.elapsed().compareTo(latest) < 0) {
      simulation.sleep(Duration.ofMillis(100));
    }
  }

  private void partition(SimulatedMember target) {
    List<SimulatedMember> minority = new ArrayList<>(List.of(target));
    int more = random.nextInt(Math.max(1, cluster.members().size() / 2));
    minority.addAll(othersThan(target).subList(0, more));
    network.partition(minority);
  }

  private void cutOneWay(SimulatedMember target) {
    boolean isOutgoing = random.nextBoolean();
    List<SimulatedMember> others = othersThan(target);
    int links = random.nextBoolean() ? others.size() : Math.min(1, others.size());
    for (SimulatedMember other : others.subList(0, links)) {
      network.cut(isOutgoing ? target : other, isOutgoing ? other : target);
    }
  }

  private void forEachLink(
      SimulatedMember target, BiConsumer<SimulatedMember, SimulatedMember> fault) {
    for (SimulatedMember other : othersThan(target)) {
      fault.accept(target, other);
      fault.accept(other, target);
    }
  }

  private void rollBack(SimulatedMember target) {
    target.kill();
    target.disk().takeSnapshot();
    destroyData(target, target.disk()::rollBack);
  }

  /**
   * No consensus protocol survives the loss of a write's last copy. So this happens without other
   * faults, and only after the others have committed something without the target.
   */
  private void destroyData(SimulatedMember target, Runnable destruction) {
    callFaults.forEach(CallFaults::stop); // They could keep an application from starting in time.
    cluster.heal();
    cluster.awaitHealthy();
    simulation.sleep(between(SHORTEST, Duration.ofSeconds(3)));
    if (cluster.members().stream().filter(Nemesis::votes).count() >= 3) {
      target.kill();
      List<SimulatedMember> others = othersThan(target);
      new HealthCheck(simulation, () -> others)
          .await(() -> others.forEach(SimulatedMember::restart));
      destruction.run();
      cluster.awaitHealthy();
    }
    callFaults.forEach(CallFaults::start);
  }

  private static boolean votes(SimulatedMember member) {
    return member.status().filter(s -> s.isLeader() || s.role() == Role.FOLLOWER).isPresent();
  }

  /** In random order. */
  private List<SimulatedMember> othersThan(SimulatedMember member) {
    List<SimulatedMember> others = new ArrayList<>(cluster.members());
    others.remove(member);
    Collections.shuffle(others, random);
    return others;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Duration between(Duration min, Duration max) {
    return between(random, min, max);
  }

  /** Each order of magnitude is equally likely. */
  static Duration between(Random random, Duration min, Duration max) {
    double ratio = (double) max.toMillis() / min.toMillis();
    return Duration.ofMillis((long) (min.toMillis() * StrictMath.pow(ratio, random.nextDouble())));
  }
}
