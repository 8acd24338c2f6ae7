package io.replistore.simulator.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** A real thread that runs only while the scheduler has chosen it. */
public final class Task implements Comparable<Task> {
  /** What a task is doing. */
  enum State {
    RUNNABLE,
    /** Descheduled in the middle of its work. */
    STALLED,
    /** Waits to enter a monitor. */
    BLOCKED,
    /** Parked until a lock is free. */
    LOCKING,
    PARKED,
    /** In sleep, join or wait. */
    WAITING,
    /** Waits for the simulator, which an interrupt does not end. */
    DELAYED,
    /** Would run, but its process is paused or being killed. */
    SUSPENDED,
    DONE
  }

  private static volatile @Nullable Task running;

  final Scheduler scheduler;
  final Thread thread;
  final int id;
  final Dice dice;
  final List<Monitors.Monitor> monitors = new ArrayList<>();
  final List<Task> joiners = new ArrayList<>(0);
  TaskGroup group;
  State state = State.DELAYED;
  long deadline = Scheduler.FOREVER;
  boolean hasPermit;
  boolean isKilled;

  /** The real flag stays clear while the thread waits for its turn. */
  boolean hasPendingInterrupt;

  /** Above 0 in code whose execution depends on earlier runs in this JVM, such as initializers. */
  int quiet;

  /** The owner of the pool whose thread this task is about to start. */
  @Nullable TaskGroup startsFor;

  /** The pool whose worker it is. */
  @Nullable ExecutorService pool;

  /** How many of its monitors it entered before it joined its present group. */
  int outerMonitors;

  /** How many exclusive locks of {@code java.util.concurrent} it holds. */
  int locks;

  /** A planned stall begins at the point where this is 0. */
  long pointsUntilStall = -1;

  long plannedStallNanos;

  private @Nullable MonotonicClock borrowedClock;

  Task(Scheduler scheduler, Thread thread, int id, TaskGroup group, long seed) {
    this.scheduler = scheduler;
    this.thread = thread;
    this.id = id;
    this.group = group;
    this.dice = new Dice(seed);
  }

  /** The calling thread; null if it is not simulated. */
  public static @Nullable Task current() {
    Task task = running;
    return task != null && task.thread == Thread.currentThread() ? task : null;
  }

  /** The calling thread, if it is simulated and its actions are part of the run. */
  public static @Nullable Task active() {
    Task task = current();
    return task != null && task.quiet == 0 ? task : null;
  }

  /** Plans one stall, after the thread has passed {@code points} points. */
  public void stallAfter(int points, long nanos) {
    pointsUntilStall = points;
    plannedStallNanos = nanos;
  }

  /** Whether it holds a monitor or an exclusive lock. */
  public boolean holdsLock() {
    return locks > 0 || !monitors.isEmpty();
  }

  /** Makes it read {@code clock} instead of that of its process; null ends that. */
  public void borrowClock(@Nullable MonotonicClock clock) {
    borrowedClock = clock;
  }

  MonotonicClock clock() {
    return borrowedClock != null ? borrowedClock : group.clock();
  }

  static @Nullable Task running() {
    return running;
  }

  /** The process on whose behalf it runs. */
  public TaskGroup group() {
    return group;
  }

  /** Lets {@code nanos} pass. An interrupt does not end the wait. */
  public void delay(long nanos) {
    scheduler.block(this, State.DELAYED, nanos);
    checkAlive();
  }

  void checkAlive() {
    if (isKilled) {
      scheduler.monitors.abandon(this);
      throw new Killed();
    }
  }

  /** Ends the caller's turn, and begins that of {@code next}. */
  static void passTurn(@Nullable Task next) {
    running = next;
    if (next != null) {
      synchronized (next) {
        next.notifyAll();
      }
    }
  }

  synchronized void awaitTurn() {
    while (running != this) {
      try {
        wait();
      } catch (InterruptedException e) {
        hasPendingInterrupt = true;
      }
    }
  }

  /** Sets the real interrupt flag. On its own thread. */
  void deliverInterrupt() {
    if (hasPendingInterrupt) {
      hasPendingInterrupt = false;
      thread.interrupt();
    }
  }

  @Override
  public int compareTo(Task other) {
    return deadline != other.deadline
        ? Long.compare(deadline, other.deadline)
        : Integer.compare(id, other.id);
  }

  @Override
  public String toString() {
    return "thread \"" + thread.getName() + "\" of process " + group.name;
  }
}
