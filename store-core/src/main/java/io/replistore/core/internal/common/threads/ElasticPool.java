package io.replistore.core.internal.common.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A pool for code that may block, such as application callbacks. A blocked thread is replaced
 * within a few {@link #SOON} intervals, so a task waits only for tasks that it would have waited
 * for anyway. At most {@link #BLOCKED_MAX} threads are replaced; beyond that, tasks wait until a
 * blocked thread resumes.
 *
 * <p>If the OS cannot create a thread, tasks stay queued until it can, because application code
 * must not run on any other thread.
 *
 * <p>A long-running call is logged, and logged again each time its duration doubles. If there are
 * many, the first few are named and the rest are counted.
 *
 * <p>An idle pool is not monitored: the first task after a pause starts a timer, which runs as long
 * as calls are in progress.
 */
public final class ElasticPool extends DaemonPool {
  /** The maximum number of blocked threads that are replaced. */
  public static final int BLOCKED_MAX = 256;

  /** How long closing waits for calls that are running; applications rely on it. */
  public static final Duration CLOSE_WAIT = Duration.ofSeconds(15);

  private static final Log log = Slf4jLog.of(ElasticPool.class);

  /** The check interval while tasks are making progress. */
  private static final Duration SOON = Duration.ofMillis(10);

  /** The check interval while only blocked threads remain. */
  private static final Duration LATER = Duration.ofSeconds(1);

  /**
   * How long a RUNNABLE thread may stay in one task before it counts as blocked. Such a thread is
   * normally using the CPU, and more threads would only compete with it, but it may also be waiting
   * in a native library.
   */
  private static final long BUSY_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The maximum number of reports per {@link #LONG_NANOS}; the next report counts the deferred
   * calls.
   */
  static final int REPORTS_MAX = 3;

  private static final long CLOSE_CHECK_MILLIS = 20;

  private final int size;
  private final Ticker ticker;
  private final Consumer<LongCall> reports;
  private final ReentrantLock lock = new ReentrantLock();

  /** Written with the lock held. */
  private volatile boolean isCheckDueSoon;

  @GuardedBy("lock")
  private Ticker.@Nullable Timer timer;

  /** When the current number of threads was last needed. */
  @GuardedBy("lock")
  private long neededNanos;

  /** When the first of the last {@link #reported} reports was made. */
  @GuardedBy("lock")
  private long reportedNanos;

  @GuardedBy("lock")
  private int reported;

  /**
   * Whether thread creation failed at the last check. If so, another check is scheduled. Written
   * with the lock held.
   */
  private volatile boolean lacksThreads;

  /**
   * A pool with {@code size} threads in addition to the blocked ones.
   *
   * @param ticker schedules the checks; it must run tasks on its own thread
   * @param gate called by a thread before each task; may block and must not throw
   */
  public ElasticPool(String name, int size, Ticker ticker, Runnable gate) {
    this(name, size, ticker, gate, LongCall::warn);
  }

  /** A pool that passes long-running calls to {@code reports}. */
  ElasticPool(String name, int size, Ticker ticker, Runnable gate, Consumer<LongCall> reports) {
    super(name, size, Integer.MAX_VALUE, gate);
    this.size = size;
    this.ticker = ticker;
    this.reports = reports;
  }

  @Override
  public void execute(Runnable task) {
    if (lacksThreads) {
      enqueue(task);
      if (lacksThreads) {
        return; // the next check is still pending
      }
    } else {
      try {
        super.execute(task);
      } catch (OutOfMemoryError e) {
        if (!getQueue().contains(task)) {
          enqueue(task);
        }
      }
    }
    if (!isCheckDueSoon) {
      checkSoon();
    }
  }

  /** Queues {@code task} until a thread is available. */
  private void enqueue(Runnable task) {
    getQueue().add(task);
    if (isShutdown() && remove(task)) {
      throw new RejectedExecutionException("the pool was shut down before it could start a thread");
    }
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    super.beforeExecute(thread, task);
    CallTracker.beginTask(task);
  }

  @Override
  protected void afterExecute(Runnable task, Throwable failure) {
    CallTracker.end();
  }

  private void checkSoon() {
    lock.lock();
    try {
      if (!isCheckDueSoon) {
        scheduleCheck(SOON);
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void scheduleCheck(@Nullable Duration delay) {
    if (timer != null) {
      timer.cancel();
    }
    isCheckDueSoon = SOON.equals(delay);
    timer = delay == null ? null : ticker.schedule(delay, this::check);
  }

  private void check() {
    List<Worker> slow = new ArrayList<>(0);
    lock.lock();
    try {
      // Clear the flag before reading the queue, so that a thread that adds a task later schedules
      // a check.
      isCheckDueSoon = false;
      lacksThreads = false;
      int busy = replaceBlocked(slow);
      if (!getQueue().isEmpty()) {
        startThreads(this::prestartCoreThread);
      }
      boolean isProgressing =
          !lacksThreads && (!getQueue().isEmpty() || busy > getCorePoolSize() - size);
      boolean isIdle =
          !lacksThreads && busy == 0 && getCorePoolSize() == size && getActiveCount() == 0;
      scheduleCheck(isProgressing ? SOON : isIdle ? null : LATER);
    } finally {
      lock.unlock();
    }
    if (!slow.isEmpty()) {
      report(slow);
    }
  }

  /** Returns the number of busy threads, and adds those to be reported to {@code slow}. */
  @GuardedBy("lock")
  private int replaceBlocked(List<Worker> slow) {
    long now = ticker.nanos();
    int busy = 0;
    int blocked = 0;
    boolean mayReport = mayReport(now);
    // A stack is expensive to read, and matters only if another thread could take a task.
    boolean readsStacks = !getQueue().isEmpty() && getCorePoolSize() < size + BLOCKED_MAX;
    for (Worker worker : workers()) {
      long nanos = worker.progress().check(now, LONG_NANOS);
      busy += worker.progress().isBusy() ? 1 : 0;
      blocked += isBlocked(worker, nanos, now, readsStacks) ? 1 : 0;
      if (mayReport && worker.progress().takeReport(nanos)) {
        slow.add(worker);
      }
    }
    reported += slow.isEmpty() ? 0 : 1;
    // If all threads are blocked, more are likely to block before the next check.
    int replaced = blocked < getPoolSize() ? blocked : 2 * blocked;
    resize(size + Math.min(replaced, BLOCKED_MAX), now);
    return busy;
  }

  /** Runs {@code start}. If no thread can be created, the next check retries. */
  private void startThreads(Runnable start) {
    try {
      start.run();
    } catch (OutOfMemoryError e) {
      lacksThreads = true;
    }
  }

  @GuardedBy("lock")
  private boolean mayReport(long now) {
    if (reported == 0 || now - reportedNanos >= LONG_NANOS) {
      reportedNanos = now;
      reported = 0;
    }
    return reported < REPORTS_MAX;
  }

  /** Many short calls starve the queued tasks just as one long call does. */
  private static boolean isBlocked(Worker worker, long callNanos, long now, boolean readsStack) {
    boolean isWaiting = callNanos > 0 && worker.getState() != Thread.State.RUNNABLE;
    ThreadActivity progress = worker.progress();
    return isWaiting
        || (progress.isBusy() && progress.taskNanos(now) > BUSY_NANOS_MAX)
        || (callNanos > 0 && readsStack && StackInspector.isInIo(worker));
  }

  /** Grows immediately, and shrinks after being too large for a while. */
  @GuardedBy("lock")
  private void resize(int needed, long now) {
    int present = getCorePoolSize();
    if (needed >= present) {
      neededNanos = now;
    }
    if (needed > present) {
      setMaximumPoolSize(needed);
      startThreads(() -> setCorePoolSize(needed));
    } else if (needed < present && now - neededNanos > LATER.toNanos()) {
      setCorePoolSize(needed);
      setMaximumPoolSize(needed);
    }
  }

  private void report(List<Worker> slow) {
    Worker first = slow.getFirst();
    long seconds = TimeUnit.NANOSECONDS.toSeconds(first.progress().lastedNanos());
    String entry = StackInspector.entry(first);
    Object caller = first.progress().caller();
    if (caller != null && seconds > 0) { // else the long call has just returned
      String waiting =
          caller instanceof CallTracker.Caller known ? known.waiting() : "its next calls";
      reports.accept(
          new LongCall(
              entry, seconds, waiting, first.getName(), slow.size() - 1, getQueue().size()));
    }
  }

  /**
   * Shuts the pool down and waits for its tasks to finish and its threads to exit. A thread of the
   * pool itself does not wait, and a call that is exiting the JVM is not waited for, because it
   * waits for the shutdown hooks. At {@code deadline}, running calls are interrupted and this
   * method returns. Queued tasks still run, since application futures may depend on them. An
   * interrupt does not end the wait, and its flag is preserved.
   */
  public void close(Deadline deadline) {
    shutdown();
    if (isInside()) {
      replaceAll();
    } else if (!awaitEnd(deadline)) {
      log.warn("closed without waiting for a callback that is still running pool={}", this);
      workers().forEach(Thread::interrupt);
      replaceAll();
    }
  }

  /** Returns false if further waiting is pointless. */
  private boolean awaitEnd(Deadline deadline) {
    boolean interrupted = false;
    boolean ended = false;
    boolean isAbandoned = false;
    while (!ended && !isAbandoned) {
      try {
        ended = awaitTermination(CLOSE_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        isAbandoned = deadline.isOver() || isOnlyExiting();
      } catch (InterruptedException e) {
        interrupted = true;
      }
      if (!ended) {
        check(); // the ticker may have stopped
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return ended;
  }

  /**
   * Starts all threads that the tasks may need, because blocked threads are no longer monitored.
   */
  private void replaceAll() {
    lock.lock();
    try {
      resize(size + BLOCKED_MAX, ticker.nanos());
    } finally {
      lock.unlock();
    }
  }

  private boolean isOnlyExiting() {
    long exiting = workers().stream().filter(StackInspector::isExiting).count();
    // A thread that was started but has not run yet counts toward the pool size but is not in
    // workers().
    return getQueue().isEmpty() && exiting > 0 && exiting == getPoolSize();
  }
}
