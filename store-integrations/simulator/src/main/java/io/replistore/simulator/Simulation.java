package io.replistore.simulator;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.simulator.device.World;
import io.replistore.simulator.runtime.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * The run of one seed. A {@link Simulated} test gets it as a parameter. The test's own threads are
 * simulated too, but belong to no process that can fail. When the test returns, all threads end.
 */
public final class Simulation {
  private final World world;
  private final Random random;
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final SimulatedNetwork network;

  private Simulation(World world) {
    this.world = world;
    random = world.newRandom();
    network = new SimulatedNetwork(world, processes);
  }

  /**
   * The simulation that the calling thread is part of.
   *
   * @throws IllegalStateException outside of a {@link Simulated} test
   */
  public static Simulation current() {
    if (Task.current() == null) {
      throw new IllegalStateException(
          "no simulation is running; annotate the test with @Simulated");
    }
    World world = World.current();
    return world.scheduler().test().local(world, Simulation.class, () -> new Simulation(world));
  }

  /** The seed of this run. */
  public long seed() {
    return world.seed();
  }

  /** A generator that depends on the seed, as does every other one in the simulation. */
  public Random random() {
    return random;
  }

  /** The simulated time since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(world.scheduler().now());
  }

  /** Lets simulated time pass, like {@code Thread.sleep} but without its exception. */
  public void sleep(Duration duration) {
    world.scheduler().caller().delay(Math.max(0, duration.toNanos()));
  }

  /**
   * Makes the calling thread stall for {@code duration} in the middle of what it does next: after
   * {@code steps} accesses to locks, volatile fields or concurrent collections.
   */
  public void stallAfter(int steps, Duration duration) {
    world.scheduler().caller().stallAfter(steps, duration.toNanos());
  }

  /** Adds a line to the timeline that a failure prints. */
  public void note(String event) {
    world.timeline().add(event);
  }

  /**
   * Fails the seed immediately, from any thread. An {@code AssertionError} fails it too, unless the
   * test catches it.
   */
  public void fail(String message) {
    world.scheduler().fail(new AssertionError(message));
    sleep(Duration.ZERO);
  }

  /**
   * From now on, fails the seed if a member acknowledges an entry that it has not synced, applies
   * one that no majority has synced, starts in an older term than that of its log, loses its vote,
   * identity or snapshot in a power failure, stops without a failed write, or reports damage. The
   * last two are allowed once any disk was lost or rolled back. Each process may run only one
   * member.
   */
  public void checkInvariants() {
    world.checkInvariants();
  }

  /**
   * Starts a cluster of three members, and waits until all of them serve.
   *
   * @throws AssertionError as {@link SimulatedCluster#awaitHealthy} does
   */
  public SimulatedCluster cluster() {
    return cluster(options -> options);
  }

  /** As {@link #cluster()}, with options such as the application. */
  public SimulatedCluster cluster(UnaryOperator<ClusterOptions> options) {
    return SimulatedCluster.start(this, options.apply(ClusterOptions.DEFAULT));
  }

  /**
   * Starts a process on a machine of its own. A store that it opens with {@code RaftStore.open}
   * uses the simulated network and the process's disk.
   *
   * @throws InvalidArgumentException if the name is in use, or is not a plain file name
   */
  public SimulatedProcess process(String name, SimulatedProcess.Program program) {
    SimulatedProcess process = new SimulatedProcess(this, name, program);
    add(process);
    process.start();
    return process;
  }

  /** The network between all processes. */
  public SimulatedNetwork network() {
    return network;
  }

  void add(SimulatedProcess process) {
    String name = process.name();
    if (!name.matches("\\w[\\w.-]*") || name.equals("test") || isInUse(name)) {
      throw new InvalidArgumentException(
          "name", name, "must be unused, and consist of letters, digits, dots and hyphens");
    }
    processes.add(process);
  }

  boolean isInUse(String name) {
    return processes.stream().anyMatch(other -> other.name().equals(name));
  }

  int processCount() {
    return processes.size();
  }

  World world() {
    return world;
  }
}
