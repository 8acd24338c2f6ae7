package io.replistore.raft.shaded.lang;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs jraft's short tasks without ever dropping one: a lost task could be the one that continues
 * replication to a member, and commits would stall. Tasks are queued while all threads are busy. If
 * the queue is full or no thread can be created, the submitting thread runs the task. A thread
 * starts only when none is idle, and idle threads exit.
 */
public final class NonRejectingPool extends ThreadPoolExecutor {
  private static final int THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());
  private static final int TASKS_MAX = 100_000;
  private static final long IDLE_SECONDS = 2;

  private final TaskQueue tasks;

  /** Counts the threads that wait for a task. */
  @SuppressWarnings("serial") // Never serialized.
  private static final class TaskQueue extends LinkedBlockingQueue<Runnable> {
    private final AtomicInteger waiting = new AtomicInteger();

    TaskQueue() {
      super(TASKS_MAX);
    }

    /** Negative if there are more tasks than threads to take them. */
    int spareThreads() {
      return waiting.get() - size();
    }

    @Override
    public Runnable poll(long timeout, TimeUnit unit) throws InterruptedException {
      waiting.incrementAndGet();
      try {
        return super.poll(timeout, unit);
      } finally {
        waiting.decrementAndGet();
      }
    }
  }

  /** A pool of daemon threads, named {@code prefix} plus a number. */
  public NonRejectingPool(String prefix) {
    this(prefix, new TaskQueue());
  }

  private NonRejectingPool(String prefix, TaskQueue tasks) {
    super(THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, tasks, new CallerRunsPolicy());
    this.tasks = tasks;
    AtomicInteger number = new AtomicInteger();
    setThreadFactory(
        work -> {
          // The thread is shared, so it must not retain the context of the thread that creates it.
          String name = prefix + number.incrementAndGet();
          Thread thread = new Thread(null, () -> runUntilEnd(work), name, 0, false);
          thread.setContextClassLoader(NonRejectingPool.class.getClassLoader());
          thread.setDaemon(true);
          return thread;
        });
    allowCoreThreadTimeOut(true);
  }

  /** Drains the queue on exit, because creating a new thread for late tasks may fail. */
  private void runUntilEnd(Runnable work) {
    try {
      work.run();
    } finally {
      for (Runnable left = getQueue().poll(); left != null; left = getQueue().poll()) {
        left.run();
      }
    }
  }

  /** Only for tasks that do nothing when run a second time, like those from {@link #submit}. */
  @Override
  public void execute(Runnable task) {
    try {
      if (tasks.spareThreads() <= 0 || !tasks.offer(task)) {
        super.execute(task);
      } else if (tasks.spareThreads() < 0) {
        prestartCoreThread(); // Another task has taken the idle thread, or it has exited.
      }
    } catch (OutOfMemoryError e) {
      // An existing thread takes the task, even one that is about to exit. That is better than
      // running it here, where jraft may hold a lock. A leader keeps a thread alive.
      if (!getQueue().offer(task) || (getPoolSize() == 0 && remove(task))) {
        task.run();
      }
    }
  }
}
