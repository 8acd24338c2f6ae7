package io.replistore.simulator.campaign.workload;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.lease.Leases;
import io.replistore.core.internal.engine.state.Availability;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.Clocks;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.Plan;
import io.replistore.simulator.campaign.StoreInternals;
import io.replistore.simulator.campaign.check.Holders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An application that runs in the process of every member and client under faults, and records what
 * it observes.
 *
 * <p>The records outlive the processes. They are plain fields and collections: the simulator runs
 * one thread at a time and never switches inside them, whereas a lock could die with its process.
 */
public abstract class RecipeWorkload {

  private static final Duration POLL = Duration.ofMillis(250);

  /** Short, so that many faults outlast it. */
  public static final Duration TTL = Duration.ofSeconds(3);

  /** What is known about a write. */
  enum Outcome {
    UNKNOWN,
    APPLIED,
    REJECTED
  }

  final Simulation simulation;
  final Random random;
  private final boolean usesDefaultSession;
  private final Duration sessionTtl;
  private final List<Thread> threads = new ArrayList<>();
  private final String namespace;

  /** What the workload uses of each process's store. */
  private final Map<ReplicatedStore, ReplicatedStore> parts = new IdentityHashMap<>();

  private final Map<ReplicatedStore, List<AutoCloseable>> opened = new IdentityHashMap<>();
  private boolean isStopping;

  /** Set before the workload starts. */
  Clocks clocks = Clocks.EXACT;

  private Clients clients;
  private OperationBudget budget;

  /** From then on, the workload causes no trouble itself. */
  public boolean areFaultsOver;

  /** The fault for one of the next critical steps. */
  public @Nullable Consumer<ReplicatedStore> trap;

  /** Each handler and callback calls this; see {@code FaultyApplication}. */
  public Consumer<ReplicatedStore> defect = store -> {};

  RecipeWorkload(Simulation simulation) {
    this.simulation = simulation;
    random = simulation.random();
    usesDefaultSession = oneIn(2);
    // Only a session that survives an outage must clean up after it.
    sessionTtl = oneIn(2) ? TTL.multipliedBy(3) : TTL;
    namespace = oneIn(3) ? "/" + getClass().getSimpleName() + "/" : "";
  }

  /**
   * The workloads that every seed has, and some of the others. All their keys begin with a slash.
   */
  public static List<RecipeWorkload> draw(
      Simulation simulation, Deployment deployment, ReadWorkload reads, OperationBudget budget) {
    Plan plan = deployment.plan;
    Dice dice = new Dice(simulation);
    List<Function<Simulation, RecipeWorkload>> common =
        List.of(
            QueueWorkload::new,
            ElectionWorkload::new,
            PartitionWorkload::new,
            JobWorkload::new,
            EphemeralWorkload::new,
            NumberWorkload::new,
            own -> new TopicWorkload(own, plan.tuning()));
    List<Function<Simulation, RecipeWorkload>> rare =
        List.of(
            ViewWorkload::new, BarrierWorkload::new, InspectionWorkload::new, ScanWorkload::new);
    List<RecipeWorkload> drawn =
        new ArrayList<>(
            List.of(
                reads,
                new LeaseWorkload(simulation),
                new LongLeaseWorkload(simulation),
                new LockWorkload(simulation),
                new KeyTtlWorkload(simulation)));
    dice.some(common, 2).forEach(kind -> drawn.add(kind.apply(simulation)));
    if (!dice.oneIn(3)) {
      drawn.add(dice.pick(rare).apply(simulation));
    }
    if (dice.oneIn(3)) {
      drawn.add(new ConfigWorkload(simulation));
    }
    if (plan.tuning().hasTinyQuota() || dice.oneIn(30)) {
      drawn.add(new BulkWorkload(simulation));
    }
    for (RecipeWorkload workload : drawn) {
      workload.clocks = plan.tuning().clocks();
      workload.clients = deployment.clients;
      workload.budget = budget;
    }
    simulation.note(
        "recipes: "
            + drawn.stream().map(one -> one.getClass().getSimpleName() + one.namespace).toList());
    return drawn;
  }

  /** Runs at each start of a process, and starts its threads with {@link #repeat}. */
  abstract void start(ReplicatedStore store);

  /** Runs after the faults, while the threads still run. Calls {@link #stop}. */
  public abstract void verify(SimulatedCluster cluster);

  /** Whether it calls {@link #criticalStep}. */
  public boolean hasCriticalSteps() {
    return false;
  }

  /** Marks a moment at which an outage of {@code store} leaves the recipe with work to recover. */
  final void criticalStep(ReplicatedStore store) {
    Consumer<ReplicatedStore> fault = trap;
    if (fault != null && oneIn(2)) {
      trap = null;
      fault.accept(store);
    }
  }

  /** Does what an operator may do when the application misbehaves. */
  public void operate(ReplicatedStore part) {}

  /** What the workload uses of {@code store}; empty until it has started there. */
  public final Optional<ReplicatedStore> partOf(ReplicatedStore store) {
    return Optional.ofNullable(parts.get(store));
  }

  boolean runsOnClients() {
    return true;
  }

  final List<SimulatedProcess> instances() {
    return clients.instances().stream()
        .filter(instance -> runsOnClients() || instance instanceof SimulatedMember)
        .toList();
  }

  final boolean isClient(ReplicatedStore store) {
    String name = store.cluster().self().name();
    return clients.processes().stream().anyMatch(client -> client.name().equals(name));
  }

  /** Tells whether the member of {@code part} has begun to close its store, and stays true. */
  final BooleanSupplier closingOf(ReplicatedStore part) {
    String name = part.cluster().self().name();
    Optional<SimulatedProcess> own =
        instances().stream().filter(instance -> instance.name().equals(name)).findAny();
    boolean[] hasBegun = {false};
    return () ->
        hasBegun[0] |=
            own.orElse(null) instanceof SimulatedMember member && Internals.isStopping(member);
  }

  public Set<Fault> excludedFaults() {
    return Set.of();
  }

  /** Starts the workload in the calling process, as soon as the store allows it. */
  public final void attach(ReplicatedStore store) {
    if (isClient(store) && !runsOnClients()) {
      return;
    }
    ReplicatedStore part = namespace.isEmpty() ? store : store.namespace(namespace);
    parts.put(store, part);
    opened.put(part, new ArrayList<>());
    startThread(() -> {
      while (attempt(() -> start(part)) != Outcome.APPLIED) {
        pause(1_000);
      }
    });
  }

  /** Registers a recipe or a session of {@code part}, for {@code Leftovers}. */
  final <T extends AutoCloseable> T own(ReplicatedStore part, T resource) {
    opened.get(part).add(resource);
    return resource;
  }

  public final void closeRecipes() {
    close(resource -> !(resource instanceof Session));
  }

  public final void closeSessions() {
    close(Session.class::isInstance);
  }

  private void close(Predicate<AutoCloseable> isDue) {
    for (SimulatedProcess member : instances()) {
      for (AutoCloseable resource : ownOf(member, opened).stream().filter(isDue).toList()) {
        member.call(() -> {
          resource.close();
          return resource;
        });
      }
    }
  }

  /** The store that {@link #start} has got in the current process of {@code member}. */
  final ReplicatedStore storeOf(SimulatedProcess member) {
    eventually(member + " has started", () -> parts.containsKey(clients.storeOf(member)));
    return parts.get(clients.storeOf(member));
  }

  /** How many repairs the process of {@code part} has begun. */
  final long repairsOf(ReplicatedStore part) {
    return isClient(part) ? 0 : servingOf(part).epoch();
  }

  final Availability servingOf(ReplicatedStore part) {
    return parts.entrySet().stream()
        .filter(entry -> entry.getValue() == part)
        .findAny()
        .map(entry -> StoreInternals.state(entry.getKey()).serving().now())
        .orElseThrow();
  }

  /**
   * Starts a thread that runs {@code step} after random pauses, until {@link #stop}. A trap and the
   * final checks need its steps, so the budget does not apply to those.
   */
  final Thread repeat(int pauseMillisMax, Runnable step) {
    return startThread(() -> {
      for (rest(pauseMillisMax); !isStopping; rest(pauseMillisMax)) {
        if (areFaultsOver || trap != null || budget.allowsStep()) {
          attempt(step);
        }
      }
    });
  }

  /**
   * Starts a thread that runs {@code step} after each {@link #wake}, and within the budget after a
   * long time without one, until {@link #stop}.
   */
  final Thread whenWoken(Runnable step) {
    return startThread(() -> {
      while (!isStopping) {
        Duration timeout = simulation.elapsed().plus(TTL);
        LockSupport.parkNanos(TTL.toNanos());
        if (simulation.elapsed().compareTo(timeout) < 0 || budget.allowsStep()) {
          attempt(step);
        }
      }
    });
  }

  /** The threads may be in other processes. */
  static void wake(List<Thread> parked) {
    List.copyOf(parked).stream().filter(Thread::isAlive).forEach(LockSupport::unpark);
  }

  private Thread startThread(Runnable work) {
    Thread thread = new Thread(work);
    threads.add(thread);
    thread.start();
    return thread;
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

  final boolean isStopping() {
    return isStopping;
  }

  final void stop() {
    isStopping = true;
    wake(threads);
    eventually("all calls return", () -> threads.stream().noneMatch(Thread::isAlive));
  }

  final Holders newHolders(String resource, int capacity) {
    return new Holders(simulation, () -> clocks, resource, capacity);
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
          session =
              own(
                  store,
                  store
                      .coordination()
                      .openSession(
                          o -> o.ttl(sessionTtl).safetyMargin(clocks.safetyMargin(sessionTtl))));
        }
        return session;
      }
    };
  }

  /** Waits until the process of each member has added its store to {@code served} once more. */
  final void awaitEach(String goal, List<ReplicatedStore> served) {
    served.clear();
    for (SimulatedProcess member : instances()) {
      ReplicatedStore own = storeOf(member);
      eventually(member + " " + goal, () -> served.contains(own));
    }
  }

  /** What the current process of {@code member} has put into {@code byStore}. */
  final <T> T ownOf(SimulatedProcess member, Map<ReplicatedStore, T> byStore) {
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

  /**
   * Checks that {@code timeToLive} does not overstate the age of a lease, which would then expire
   * early.
   *
   * @param renewed when its last acknowledged grant or renewal was sent
   * @return the remaining TTL
   */
  final Duration checkAge(ReplicatedStore store, LeaseId lease, Duration renewed) {
    LeaseStatus status = store.leases().timeToLive(lease);
    // A client gets the remaining TTL in whole seconds.
    Duration age = simulation.elapsed().minus(renewed).plusSeconds(isClient(store) ? 1 : 0);
    check(
        status.granted().minus(status.remaining()).compareTo(age) <= 0,
        "lease %s has %s of %s left after only %s"
            .formatted(lease, status.remaining(), status.granted(), age));
    return status.remaining();
  }

  final void eventually(String goal, BooleanSupplier isReached) {
    Duration deadline = simulation.elapsed().plus(SimulatedCluster.RECOVERY_TIME);
    while (!holds(isReached)) {
      check(simulation.elapsed().compareTo(deadline) < 0, "timed out waiting until " + goal);
      simulation.sleep(POLL);
    }
  }

  /** The result of {@code request}, which is repeated while it is rejected as overload. */
  final <T> T admitted(Supplier<T> request) {
    List<T> result = new ArrayList<>();
    eventually("a request is admitted", () -> result.add(request.get()));
    return result.get(0);
  }

  /** The other workloads may fill a small limit on pending requests. */
  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (OverloadedException e) {
      return false;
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

  /** Like {@link #pause}, but {@link #stop} ends it. */
  final void rest(int millisMax) {
    long end = simulation.elapsed().plusMillis(random.nextInt(millisMax)).toNanos();
    while (!isStopping && simulation.elapsed().toNanos() < end) {
      LockSupport.parkNanos(end - simulation.elapsed().toNanos());
    }
  }

  /** Holds a resource for a while, and sometimes for longer than the TTL. */
  final void work() {
    pause(areFaultsOver ? 50 : oneIn(trap == null ? 12 : 2) ? 5_000 : 300);
  }
}
