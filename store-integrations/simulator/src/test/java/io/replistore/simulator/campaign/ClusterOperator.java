package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Internals;
import io.replistore.simulator.ProcessDownException;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Operates a cluster while faults are injected, and retries as an operator's script would. */
public final class ClusterOperator {
  private static final Duration POLL = Duration.ofMillis(300);

  public final Simulation simulation;
  public final Dice dice;
  public final Deployment deployment;
  public final SimulatedCluster cluster;
  private final Set<Fault> kinds = EnumSet.allOf(Fault.class);
  private final Executor injector;
  private String lastFailure = "none";

  /** {@code injector} runs each fault and each heal. */
  public ClusterOperator(Simulation simulation, Deployment deployment, Executor injector) {
    this.simulation = simulation;
    this.deployment = deployment;
    this.injector = injector;
    dice = new Dice(simulation);
    cluster = deployment.cluster;
  }

  /** For the rest of the seed. */
  void exclude(Collection<Fault> excluded) {
    kinds.removeAll(excluded);
  }

  /** Injects faults of any kind. A sole founder that lost its disk would bootstrap again. */
  void injectFaults(Duration duration) {
    inject(duration, deployment.founderCount() > 1);
  }

  void injectOnly(Duration duration, Fault... only) {
    Internals.injectFaults(cluster, duration, injector, only);
  }

  private void inject(Duration duration, boolean destroysData) {
    Set<Fault> allowed = EnumSet.copyOf(kinds);
    if (!destroysData) {
      allowed.removeAll(List.of(Fault.LOST_DISK, Fault.ROLLED_BACK_DISK));
    }
    Internals.injectFaults(cluster, duration, injector, allowed.toArray(Fault[]::new));
  }

  /** Runs {@code work} beside faults that destroy no data. It must finish once they have ended. */
  public void duringFaults(Duration duration, Runnable... work) {
    List<FutureTask<?>> running = Stream.of(work).<FutureTask<?>>map(this::start).toList();
    inject(duration, false);
    running.forEach(this::finish);
  }

  /** Runs all {@code work} concurrently. Each must finish within the recovery time. */
  public void inTime(Runnable... work) {
    Stream.of(work).<FutureTask<?>>map(this::start).toList().forEach(this::finish);
  }

  /** A failure ends the seed at once, or a later timeout would hide it. */
  public FutureTask<?> start(Runnable work) {
    FutureTask<?> task =
        new FutureTask<>(
            () -> {
              try {
                work.run();
              } catch (RuntimeException | AssertionError e) {
                e.printStackTrace();
                simulation.fail(e.toString());
              }
            },
            true);
    new Thread(task, "operator").start();
    return task;
  }

  public void finish(FutureTask<?> task) {
    try {
      task.get(SimulatedCluster.RECOVERY_TIME.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("the operation does not finish; last failure: " + lastFailure, e);
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError(e);
    }
  }

  /** Repeats {@code request} on any member until it succeeds. */
  public void retry(Consumer<ReplicatedStore> request) {
    retry(cluster.members(), request);
  }

  public void retry(List<? extends SimulatedProcess> members, Consumer<ReplicatedStore> request) {
    while (!attempt(dice.pick(members), request)) {
      simulation.sleep(POLL);
    }
  }

  public void onEach(Consumer<ReplicatedStore> request) {
    cluster.members().forEach(member -> retry(List.of(member), request));
  }

  /** Repeats {@code request} on {@code members}, in random order, until it has a result. */
  public <T> T await(
      List<SimulatedMember> members, Function<ReplicatedStore, Optional<T>> request) {
    while (true) {
      Optional<T> result = query(dice.pick(members), request).flatMap(found -> found);
      if (result.isPresent()) {
        return result.get();
      }
      simulation.sleep(POLL);
    }
  }

  /** Repeats {@code request} on any member until it succeeds, within the recovery time. */
  public <T> T get(Function<ReplicatedStore, T> request) {
    AtomicReference<T> result = new AtomicReference<>();
    inTime(() -> retry(store -> result.set(request.apply(store))));
    return result.get();
  }

  /** False after a failure that faults explain. Any other failure is thrown. */
  public boolean attempt(SimulatedProcess member, Consumer<ReplicatedStore> request) {
    return query(
            member,
            store -> {
              request.accept(store);
              return true;
            })
        .isPresent();
  }

  /** Empty after a failure that faults explain. Any other failure is thrown. */
  public <T> Optional<T> query(SimulatedProcess member, Function<ReplicatedStore, T> request) {
    try {
      return member.isPaused()
          ? Optional.empty()
          : Optional.of(member.call(() -> request.apply(deployment.clients.storeOf(member))));
    } catch (UnavailableException
        | IndeterminateException
        | StorageException
        | StoreClosedException
        | ProcessDownException e) {
      lastFailure = member + ": " + e;
      return Optional.empty();
    }
  }

  /** Waits until the members are exactly the processes, all are healthy, and so many vote. */
  public void awaitVoters(int count) {
    List<String> names = cluster.members().stream().map(SimulatedMember::name).sorted().toList();
    var _ =
        await(
            cluster.members(),
            store -> {
              List<Member> members = store.cluster().membership().list();
              lastFailure =
                  "expected " + count + " voters among " + names + ", but found " + members;
              if (members.stream().filter(Member::voter).count() != count
                  || !members.stream()
                      .map(member -> member.id().name())
                      .sorted()
                      .toList()
                      .equals(names)) {
                return Optional.empty();
              }
              ClusterHealth health = store.cluster().health();
              lastFailure = health.toString();
              return Optional.of(health).filter(ClusterHealth::isHealthy);
            });
  }

  /** The processes that vote now. */
  public List<SimulatedMember> voters() {
    return get(store -> store.cluster().membership().list()).stream()
        .filter(Member::voter)
        .map(member -> cluster.member(member.id().name()))
        .toList();
  }

  public List<SimulatedMember> othersThan(Collection<? extends SimulatedProcess> excluded) {
    return cluster.members().stream().filter(member -> !excluded.contains(member)).toList();
  }

  /** Returns when all of {@code members} are down, although a heal may restart them meanwhile. */
  public void shutDown(List<SimulatedMember> members) {
    if (dice.oneIn(2)) {
      members.forEach(SimulatedMember::stop);
    }
    while (members.stream().anyMatch(SimulatedMember::isUp)) {
      members.forEach(SimulatedMember::kill);
    }
  }

  /** Restarts all members with the default options, except for {@code changes}. */
  public void redeploy(Consumer<RaftStoreConfig.Builder> changes) {
    deployment.setOptions((name, config) -> {
      Tuning.DEFAULTS.applyTo(config);
      changes.accept(config);
    });
    shutDown(cluster.members());
    cluster.awaitHealthy();
  }

  /** Waits until {@code condition} holds on {@code member}, within the recovery time. */
  public void until(SimulatedMember member, Predicate<ReplicatedStore> condition) {
    inTime(() -> await(List.of(member), store -> Optional.of(store).filter(condition)));
  }

  /** Repeats {@code request} on {@code member} until it succeeds, within the recovery time. */
  public void on(SimulatedMember member, Consumer<ReplicatedStore> request) {
    inTime(() -> retry(List.of(member), request));
  }

  /**
   * Waits until health reports a recipe as blocked by {@code cause}, and no longer after the
   * release.
   */
  public void releaseOnceBlocked(SimulatedMember member, String cause, Runnable release) {
    Predicate<ReplicatedStore> isBlocked =
        store -> store.cluster().localHealth().reason().contains(cause);
    until(member, isBlocked);
    release.run();
    until(member, isBlocked.negate());
  }

  public void makeLeader(SimulatedMember voter) {
    on(voter, store -> store.cluster().transferLeadership(MemberId.of(voter.name())));
  }

  /** A voter other than the leader. */
  public SimulatedMember follower() {
    SimulatedMember leader = cluster.leader();
    return dice.pick(voters().stream().filter(voter -> voter != leader).toList());
  }

  /** Restarts each member gracefully, and waits until it is ready, as an orchestrator does. */
  void deployRolling() {
    simulation.note("operator: begins a rolling deployment");
    for (SimulatedMember member : dice.some(cluster.members(), cluster.members().size())) {
      injector.execute(() -> {
        attempt(member, deployment.clients::closeGateway);
        member.stop();
      });
      dice.sleepUpTo(dice.oneOf(50, 1_500));
      member.restart();
      inTime(() ->
          await(List.of(member), store -> Optional.of(store.cluster()).filter(Cluster::isReady)));
      dice.sleepUpTo(1_000);
    }
  }

  /** An operation takes milliseconds, so the other faults rarely begin in the middle of one. */
  public void perhapsCrashSoon(Supplier<SimulatedMember> victims) {
    if (dice.oneIn(3)) {
      var _ = start(() -> crashSoon(victims.get()));
    }
  }

  private void crashSoon(SimulatedMember victim) {
    dice.sleepUpTo(dice.oneOf(15, 300));
    victim.kill();
    dice.sleepUpTo(2_000);
    if (cluster.members().contains(victim)) {
      victim.restart();
    }
  }
}
