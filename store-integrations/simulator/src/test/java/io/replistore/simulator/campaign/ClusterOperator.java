package io.replistore.simulator.campaign;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.simulator.Fault;
import io.replistore.simulator.ProcessDownException;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Operates a cluster while faults are injected, and retries as an operator's script would. */
final class ClusterOperator {
  /** The faults that leave every disk's data intact. */
  static final Fault[] TRANSIENT_FAULTS =
      EnumSet.complementOf(
              EnumSet.of(
                  Fault.LOST_DISK, Fault.ROLLED_BACK_DISK, Fault.FAILING_SYNC, Fault.SLOW_READS))
          .toArray(Fault[]::new);

  private static final Duration POLL = Duration.ofMillis(300);

  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private volatile String lastFailure = "none";

  ClusterOperator(Simulation simulation, SimulatedCluster cluster) {
    this.simulation = simulation;
    this.cluster = cluster;
  }

  /** Runs {@code work} beside the faults. It must finish once they have ended. */
  void duringFaults(Duration duration, Runnable work) {
    duringFaults(duration, TRANSIENT_FAULTS, work);
  }

  void duringFaults(Duration duration, Fault[] kinds, Runnable work) {
    FutureTask<?> running = start(work);
    cluster.injectFaults(duration, kinds);
    finish(running);
  }

  /** Runs {@code work}, which must finish within the recovery time. */
  void inTime(Runnable work) {
    finish(start(work));
  }

  /** A failure ends the seed at once, or a later timeout would hide it. */
  FutureTask<?> start(Runnable work) {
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

  private void finish(FutureTask<?> task) {
    try {
      task.get(SimulatedCluster.RECOVERY_TIME.toMillis(), MILLISECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("the operation does not finish; last failure: " + lastFailure, e);
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError(e);
    }
  }

  /** Repeats {@code request} on any member until it succeeds. */
  void retry(Consumer<ReplicatedStore> request) {
    retry(cluster.members(), request);
  }

  void retry(List<SimulatedMember> members, Consumer<ReplicatedStore> request) {
    await(
        members,
        store -> {
          request.accept(store);
          return true;
        });
  }

  /** Polls {@code members} in random order. */
  void await(List<SimulatedMember> members, Predicate<ReplicatedStore> condition) {
    while (!attempt(pick(members), condition)) {
      simulation.sleep(POLL);
    }
  }

  /** False also after a failure that faults explain. Any other failure is thrown. */
  boolean attempt(SimulatedMember member, Predicate<ReplicatedStore> request) {
    try {
      return !member.isPaused() && member.call(() -> request.test(member.store()));
    } catch (UnavailableException
        | IndeterminateException
        | StorageException
        | StoreClosedException
        | ProcessDownException e) {
      lastFailure = member + ": " + e;
      return false;
    }
  }

  /** Waits until the members are exactly the processes, all are healthy, and so many vote. */
  void awaitVoters(int voters) {
    List<String> names = cluster.members().stream().map(SimulatedMember::name).sorted().toList();
    await(
        cluster.members(),
        store -> {
          List<Member> members = store.cluster().membership().list();
          lastFailure = "expected " + voters + " voters among " + names + ", but found " + members;
          if (members.stream().filter(Member::voter).count() != voters
              || !members.stream().map(member -> member.id().toString()).toList().equals(names)) {
            return false;
          }
          ClusterHealth health = store.cluster().health();
          lastFailure = health.toString();
          return health.isHealthy();
        });
  }

  /** The checks at the end of a seed. */
  void verify(WriteLedger ledger, int voters) {
    cluster.awaitHealthy();
    inTime(
        () -> {
          cluster.members().forEach(member -> retry(List.of(member), ledger::verify));
          awaitVoters(voters);
        });
  }

  <T> T pick(List<T> choices) {
    return choices.get(simulation.random().nextInt(choices.size()));
  }

  void sleepUpTo(Duration max) {
    simulation.sleep(Duration.ofNanos(simulation.random().nextLong(max.toNanos())));
  }
}
