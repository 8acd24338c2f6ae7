package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.simulator.Fault;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An application that runs in every member's process under faults, and records what it observes.
 *
 * <p>The records outlive the processes. They are plain fields and collections: the simulator runs
 * one thread at a time and never switches inside them, whereas a lock could die with its process.
 */
abstract class RecipeWorkload {

  private static final Duration POLL = Duration.ofMillis(250);

  /** Short, so that many faults outlast it. */
  static final Duration TTL = Duration.ofSeconds(3);

  /** What is known about a write. */
  enum Outcome {
    UNKNOWN,
    APPLIED,
    REJECTED
  }

  final Simulation simulation;
  final Random random;
  private final boolean usesDefaultSession;
  private final List<Thread> threads = new ArrayList<>();
  private final String namespace;

  /** What the workload uses of each process's store. */
  private final Map<ReplicatedStore, ReplicatedStore> parts = new IdentityHashMap<>();

  private boolean isStopping;

  RecipeWorkload(Simulation simulation) {
    this.simulation = simulation;
    random = simulation.random();
    usesDefaultSession = oneIn(4);
    namespace = oneIn(3) ? "/" + getClass().getSimpleName() + "/" : "";
  }

  /** The workloads of one seed. All their keys begin with a slash. */
  static List<RecipeWorkload> draw(Simulation simulation, Plan plan) {
    Dice dice = new Dice(simulation);
    List<Function<Simulation, RecipeWorkload>> all =
        List.of(
            QueueWorkload::new,
            LockWorkload::new,
            ElectionWorkload::new,
            PartitionWorkload::new,
            EphemeralWorkload::new,
            KeyTtlWorkload::new,
            NumberWorkload::new,
            TopicWorkload::new,
            ViewWorkload::new,
            BarrierWorkload::new,
            InspectionWorkload::new);
    List<RecipeWorkload> drawn = new ArrayList<>();
    dice.some(all, dice.oneOf(0, 0, 1, 1, 1, 1, 1, 2))
        .forEach(kind -> drawn.add(kind.apply(simulation)));
    if (plan.tuning().hasTinyQuota() || dice.oneIn(30)) {
      drawn.add(new BulkWorkload(simulation));
    }
    simulation.note(
        "recipes: "
            + drawn.stream().map(one -> one.getClass().getSimpleName() + one.namespace).toList());
    return drawn;
  }

  /** Runs at each start of a process, and starts its threads with {@link #repeat}. */
  abstract void start(ReplicatedStore store);

  /** Runs after the faults, while the threads still run. Calls {@link #stop}. */
  abstract void verify(SimulatedCluster cluster);

  Set<Fault> excludedFaults() {
    return Set.of();
  }

  /** Starts the workload in the calling process, as soon as the store allows it. */
  final void attach(ReplicatedStore store) {
    ReplicatedStore part = namespace.isEmpty() ? store : store.namespace(namespace);
    parts.put(store, part);
    new Thread(
            () -> {
              while (attempt(() -> start(part)) != Outcome.APPLIED) {
                pause(1_000);
              }
            })
        .start();
  }

  /** The store that {@link #start} has got in the current process of {@code member}. */
  final ReplicatedStore storeOf(SimulatedMember member) {
    eventually(member + " has started", () -> parts.containsKey(member.store()));
    return parts.get(member.store());
  }

  /** Starts a thread that runs {@code step} after random pauses, until {@link #stop}. */
  final void repeat(int pauseMillisMax, Runnable step) {
    Thread thread =
        new Thread(
            () -> {
              for (pause(pauseMillisMax); !isStopping; pause(pauseMillisMax)) {
                attempt(step);
              }
            });
    threads.add(thread);
    thread.start();
  }

  /** Fails the seed on any exception that a fault does not explain. */
  final Outcome attempt(Runnable step) {
    try {
      step.run();
      return Outcome.APPLIED;
    } catch (UnavailableException | StoreClosedException | MemberRemovedException e) {
      return Outcome.REJECTED;
    } catch (IndeterminateException | StorageException e) {
      return Outcome.UNKNOWN;
    } catch (RuntimeException e) {
      e.printStackTrace(System.out);
      simulation.fail("unexpected " + e);
      throw e;
    }
  }

  /** Waits for {@code future}, and throws what the blocking call would. */
  static <T> T await(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  final void stop() {
    isStopping = true;
    eventually("all calls return", () -> threads.stream().noneMatch(Thread::isAlive));
  }

  /** The recipes of one thread. They are the same object until their own session is lost. */
  final Supplier<SessionRecipes> sessions(ReplicatedStore store) {
    if (usesDefaultSession) {
      Coordination coordination = store.coordination();
      return () -> coordination;
    }
    return new Supplier<>() {
      private @Nullable Session session;

      @Override
      public SessionRecipes get() {
        if (session == null || !session.isAlive()) {
          session = store.coordination().openSession(o -> o.ttl(TTL));
        }
        return session;
      }
    };
  }

  /** What the current process of {@code member} has put into {@code byStore}. */
  final <T> T ownOf(SimulatedMember member, Map<ReplicatedStore, T> byStore) {
    eventually(member + " has started", () -> byStore.containsKey(storeOf(member)));
    return Objects.requireNonNull(byStore.get(storeOf(member)));
  }

  static List<LeaseId> leasesWithTtl(SimulatedCluster cluster, Duration ttl) {
    Leases leases = cluster.leader().store().leases();
    List<LeaseId> found = new ArrayList<>();
    for (LeaseId id : leases.list().leases()) {
      try {
        if (leases.timeToLive(id).granted().equals(ttl)) {
          found.add(id);
        }
      } catch (LeaseNotFoundException e) {
        // It has ended meanwhile.
      }
    }
    return found;
  }

  final void eventually(String goal, BooleanSupplier isReached) {
    Duration deadline = simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    while (!isReached.getAsBoolean()) {
      check(simulation.elapsed().compareTo(deadline) < 0, "timed out waiting until " + goal);
      simulation.sleep(POLL);
    }
  }

  final void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }

  final boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  final void pause(int millisMax) {
    simulation.sleep(Duration.ofMillis(random.nextInt(millisMax)));
  }

  /** Holds a resource for a while, and sometimes for longer than the TTL. */
  final void work() {
    pause(oneIn(12) ? 5_000 : 300);
  }
}
