package io.replistore.simulator.runtime;

import io.replistore.simulator.runtime.Task.State;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one simulated process, from its start until it is killed.
 *
 * <p>A pause or a kill takes effect for each thread at its next scheduling point or wait. A thread
 * that holds a lock continues until it releases it or waits, because the test may share the lock.
 */
public final class TaskGroup {
  private static final long POLL_NANOS = 50_000;

  /** What the JDK's file operations do in a process. */
  public interface Disk {
    /** Throws if a write fails. */
    void write() throws IOException;

    /** Takes as long as an fsync, and throws if it fails. */
    void sync() throws IOException;

    /** Registers something that the operating system would release when the process ends. */
    void opened(AutoCloseable resource);
  }

  final Scheduler scheduler;
  final String name;
  final @Nullable Disk disk;
  private final IdentityHashMap<Object, Object> locals = new IdentityHashMap<>();
  private MonotonicClock clock = MonotonicClock.EXACT;
  long clockSkewNanos;
  long stallNanosMax;
  boolean isHalted;
  boolean isDead;

  /** Whether it has begun to close a store. */
  boolean isClosing;

  /** How many scheduling points its threads have passed since it was halted. */
  int overrun;

  /** A process without threads. */
  public TaskGroup(Scheduler scheduler, String name, @Nullable Disk disk) {
    this.scheduler = scheduler;
    this.name = name;
    this.disk = disk;
  }

  public String name() {
    return name;
  }

  public boolean isDead() {
    return isDead;
  }

  public @Nullable Disk disk() {
    return disk;
  }

  /** This process's own instance of {@code shared}, which is static in the JVM. */
  public <T> T local(Object shared, Class<T> type, Supplier<T> factory) {
    return type.cast(locals.computeIfAbsent(shared, absent -> factory.get()));
  }

  /** Starts a thread in this process. */
  public void start(String threadName, Runnable work) {
    Thread thread = new Thread(work, threadName);
    scheduler.adopt(thread, this);
    thread.start();
  }

  /**
   * Makes the caller a thread of this process while it runs {@code work}.
   *
   * @param whenKilled the exception for a caller that outlives this process
   */
  public <T> T call(Callable<T> work, Supplier<RuntimeException> whenKilled) throws Exception {
    Task me = scheduler.caller();
    TaskGroup home = me.group;
    if (home == this) {
      return work.call();
    }
    me.checkAlive();
    int outerMonitors = me.outerMonitors;
    me.outerMonitors = me.monitors.size();
    me.group = this;
    me.isKilled = isDead;
    try {
      if (isHalted) {
        me.delay(0);
      }
      return work.call();
    } catch (Killed | Exception e) {
      if (me.isKilled) {
        throw whenKilled.get();
      }
      throw e;
    } finally {
      if (me.isKilled) {
        Thread.interrupted();
      }
      me.group = home;
      me.outerMonitors = outerMonitors;
      me.isKilled = home.isDead || scheduler.isEnding();
      me.checkAlive();
    }
  }

  public MonotonicClock clock() {
    return clock;
  }

  /** Only before its first thread starts. */
  public void setClock(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Sets how far its wall clock is ahead. */
  public void skewClock(long nanos) {
    clockSkewNanos = nanos;
  }

  public boolean isStalling() {
    return stallNanosMax > 0;
  }

  /** Lets single threads stall for up to {@code nanosMax}; 0 ends that. */
  public void stallThreads(long nanosMax) {
    stallNanosMax = nanosMax;
  }

  /** Stops its threads, and returns when none of them runs. From another process. */
  public void halt() {
    isHalted = true;
    overrun = 0;
    for (Task task : tasks()) {
      if (task.state == State.STALLED) {
        scheduler.wake(task);
      }
    }
    while (isHalted && tasks().stream().anyMatch(task -> task.state == State.RUNNABLE)) {
      scheduler.caller().delay(POLL_NANOS);
    }
  }

  /** Ends {@link #halt}. */
  public void resume() {
    isHalted = false;
    for (Task task : tasks()) {
      if (task.state == State.SUSPENDED) {
        scheduler.wake(task);
      }
    }
  }

  /** Ends its threads, and returns when they are gone. After {@link #halt}. */
  public void kill() {
    isDead = true;
    isHalted = true;
    tasks().forEach(scheduler::kill);
    while (!tasks().isEmpty()) {
      scheduler.caller().delay(POLL_NANOS);
    }
  }

  private List<Task> tasks() {
    return scheduler.tasks().stream().filter(task -> task.group == this).toList();
  }
}
