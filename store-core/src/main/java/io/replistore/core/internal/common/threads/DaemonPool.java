package io.replistore.core.internal.common.threads;

import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A pool of daemon threads that start only when no idle one is left, and exit when idle. They use
 * the context class loader of the thread that created the pool.
 */
public class DaemonPool extends ThreadPoolExecutor {
  private static final long IDLE_SECONDS = 10;

  private final String name;
  private final HandoffQueue tasks;
  private final Runnable gate;
  private final Set<Worker> alive = ConcurrentHashMap.newKeySet();
  private final DaemonThreadFactory factory;

  /**
   * A pool of {@code size} threads, called {@code name} with a number.
   *
   * @param capacity how many tasks may be queued
   * @param gate called by a thread before each task; may block and must not throw
   */
  public DaemonPool(String name, int size, int capacity, Runnable gate) {
    this(name, size, new HandoffQueue(capacity), gate);
  }

  @SuppressWarnings("this-escape") // No thread starts before there is a task.
  private DaemonPool(String name, int size, HandoffQueue tasks, Runnable gate) {
    super(size, size, IDLE_SECONDS, TimeUnit.SECONDS, tasks);
    this.name = name;
    this.tasks = tasks;
    this.gate = gate;
    this.factory = DaemonThreadFactory.numbered(name + "-");
    setThreadFactory(Worker::new);
    allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable task) {
    // The superclass would start a thread as long as the pool is not full.
    if (isShutdown() || !tasks.handOff(task)) {
      super.execute(task);
    }
  }

  /** Whether the caller is one of its threads. */
  public final boolean isInside() {
    return factory.isInside();
  }

  /** The threads that are alive. */
  public final List<Thread> threads() {
    return List.copyOf(alive);
  }

  final Set<Worker> workers() {
    return alive;
  }

  /** Also joins the threads, because a pool reports termination shortly before they exit. */
  @Override
  public final boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    Deadline deadline = Deadline.inRealTime(Duration.ofNanos(unit.toNanos(timeout)));
    if (!super.awaitTermination(timeout, unit)) {
      return false;
    }
    for (Thread thread : alive) {
      TimeUnit.NANOSECONDS.timedJoin(thread, deadline.leftNanos());
    }
    return alive.stream().noneMatch(Thread::isAlive);
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    gate.run();
  }

  @Override
  public final String toString() {
    return name;
  }

  /** A thread of this pool. */
  final class Worker extends DaemonThreadFactory.DaemonThread {
    private final ThreadActivity progress = new ThreadActivity();

    Worker(Runnable task) {
      super(task, factory);
    }

    ThreadActivity progress() {
      return progress;
    }

    /** Clears an interrupt left by the previous call, unless the pool is shutting down. */
    void forgetInterrupt() {
      if (Thread.interrupted() && isShutdown()) {
        interrupt();
      }
    }

    @Override
    public void run() {
      alive.add(this); // not earlier: starting the thread may fail
      try {
        super.run();
      } finally {
        alive.remove(this);
      }
    }
  }
}
