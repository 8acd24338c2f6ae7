package io.replistore.simulator;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.simulator.device.World;
import io.replistore.simulator.runtime.CodeHooks;
import io.replistore.simulator.runtime.TaskGroup;
import java.io.File;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A process on a machine with its own disk and wall clock. It owns the threads that its program
 * starts and the thread pools that it creates. Static fields are shared by all processes.
 *
 * <p>A kill or a pause stops each thread wherever it can be preempted. A thread that holds a lock
 * first continues until it releases the lock or waits, for example for the disk or a timer.
 */
public sealed class SimulatedProcess permits SimulatedMember {
  /** The main method of a process. */
  @FunctionalInterface
  public interface Program {
    /**
     * Runs at each start. The process stays up when this returns. A {@link StoreException} makes it
     * exit, and any other exception fails the test.
     */
    void run(SimulatedProcess process) throws Exception;
  }

  private final Simulation simulation;
  private final World world;
  private final String name;
  private final Program program;
  private final SimulatedDisk disk;
  final CrashLoopCheck crashLoop;
  private @Nullable TaskGroup threads;
  private boolean isPaused;
  private boolean hasLostPower;
  private boolean isEnding;
  private Duration clockSkew = Duration.ZERO;
  private @Nullable StoreException exitCause;

  @SuppressWarnings("this-escape") // The disk only keeps the reference.
  SimulatedProcess(Simulation simulation, String name, Program program) {
    this.simulation = simulation;
    this.world = simulation.world();
    this.name = name;
    this.program = program;
    this.crashLoop = new CrashLoopCheck(simulation, name);
    this.disk = new SimulatedDisk(world, this);
  }

  /** Its name in the timeline. */
  public String name() {
    return name;
  }

  /** Its disk, which outlives it. */
  public SimulatedDisk disk() {
    return disk;
  }

  /** Whether it has been started and has not ended, even if it is paused. */
  public boolean isUp() {
    return threads != null;
  }

  /** Whether it is paused. */
  public boolean isPaused() {
    return isPaused;
  }

  /** Starts its program again, without waiting for it. Does nothing if it is up. */
  public void restart() {
    awaitEnd();
    if (!isUp()) {
      simulation.note(name + " restarts");
      start();
    }
  }

  void start() {
    TaskGroup started = new TaskGroup(world.scheduler(), name, disk.drive());
    started.setClock(world.newClock(name));
    started.skewClock(clockSkew.toNanos());
    threads = started;
    exitCause = null;
    crashLoop.onStart();
    world.fabric().powerOn(name);
    started.start(name + "-main", () -> runProgram(started));
  }

  private void runProgram(TaskGroup own) {
    try {
      program.run(this);
    } catch (StoreException e) {
      world.scheduler().test().start(name + "-exit", () -> exit(own, e));
    } catch (Exception e) {
      CodeHooks.handler(); // A kill interrupts the thread.
      world.scheduler().fail(new AssertionError("process " + name + " threw " + e, e));
    }
  }

  private void exit(TaskGroup own, StoreException cause) {
    if (threads == own && !isEnding) {
      exitCause = cause;
      crashLoop.onExit(cause);
      // The directory differs between runs of the same seed.
      end("exits: " + cause.toString().replace(world.directory() + File.separator, ""), false);
    }
  }

  /** The exception that ended its program, if that is why it is down. */
  @Nullable StoreException exitCause() {
    return exitCause;
  }

  /**
   * Crashes it, if it is up. No catch or finally block runs, and a write to the Raft log that is
   * not synced yet is torn. The seed decides whether its connections are reset, as after {@code
   * kill -9}, or fall silent, as after a power failure. A power failure can also undo whatever it
   * has done to files in the last 30 s without a sync.
   */
  public void kill() {
    boolean losesPower = simulation.random().nextBoolean();
    end(losesPower ? "loses power" : "is killed", losesPower);
  }

  /** Whether its last life ended in a power failure. */
  boolean hasLostPower() {
    return hasLostPower;
  }

  /** Whether a fault slows it down or makes its writes fail. */
  boolean isImpaired() {
    return isPaused || disk.isFaulty() || (threads != null && threads.isStalling());
  }

  void end(String event, boolean losesPower) {
    awaitEnd();
    TaskGroup ending = threads;
    if (ending == null) {
      return;
    }
    requireOutside("end");
    isEnding = true;
    hasLostPower = losesPower;
    ending.halt();
    world.fabric().crash(name, losesPower);
    ending.kill();
    long tornBytes = disk.drive().crash();
    String loss = tornBytes > 0 ? ", which tears a write" : "";
    if (losesPower && disk.drive().losePower()) {
      loss = ", and unsynced changes to its files";
    }
    simulation.note(name + " " + event + loss);
    threads = null;
    isPaused = false;
    isEnding = false;
  }

  private void awaitEnd() {
    while (isEnding) {
      simulation.sleep(Duration.ofMillis(1));
    }
  }

  private void requireOutside(String action) {
    if (world.scheduler().caller().group() == threads) {
      throw new IllegalStateException(
          "process " + name + " cannot " + action + " itself; do that from a thread of the test");
    }
  }

  /** Stops all its threads, as SIGSTOP or a long garbage collection would. Time keeps passing. */
  public void pause() {
    if (threads != null && !isPaused && !isEnding) {
      requireOutside("pause");
      isPaused = true;
      simulation.note(name + " is paused");
      threads.halt();
    }
  }

  /** Ends a {@link #pause}. */
  public void resume() {
    if (threads != null && isPaused && !isEnding) {
      isPaused = false;
      simulation.note(name + " resumes");
      threads.resume();
    }
  }

  /**
   * Makes single threads stall at random places for up to {@code max}, even while they hold locks.
   * {@link Duration#ZERO} or a restart ends that.
   */
  public void stallThreads(Duration max) {
    if (max.isNegative()) {
      throw new InvalidArgumentException("max", max.toString(), "must not be negative");
    }
    if (threads != null) {
      threads.stallThreads(max.toNanos());
      if (!max.isZero()) {
        simulation.note("threads of " + name + " stall for up to " + max.toMillis() + " ms");
      }
    }
  }

  /**
   * Sets how far its wall clock is ahead, or behind if negative. {@code nanoTime} is unaffected.
   */
  public void skewClock(Duration skew) {
    if (!skew.equals(clockSkew)) {
      clockSkew = skew;
      simulation.note(
          "the clock of " + name + (skew.isZero() ? " is correct" : " is off by " + skew));
      if (threads != null) {
        threads.skewClock(skew.toNanos());
      }
    }
  }

  /**
   * Runs {@code work} as a thread of this process, so that it is paused and killed with it. Use
   * this for any call into the process that may overlap with a fault.
   *
   * @throws ProcessDownException if the process is down, or ends during the call
   */
  public <T> T call(Callable<T> work) {
    if (threads == null) {
      throw new ProcessDownException(name, "is down");
    }
    try {
      return threads.call(work, () -> new ProcessDownException(name, "has ended during the call"));
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("a call in process " + name + " threw " + e, e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
