package io.replistore.raft.internal.io.transport.inprocess;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The single thread of a network in this process. It carries all frames and calls all listeners,
 * and exists as long as there is a member.
 */
public final class EventLoop {
  private static final Log log = Slf4jLog.of(EventLoop.class);
  private static final long END_SECONDS_MAX = 10;

  private final DaemonThreadFactory factory = DaemonThreadFactory.named("replistore-network");

  @GuardedBy("this")
  private @Nullable ScheduledThreadPoolExecutor executor;

  @GuardedBy("this")
  private int members;

  private volatile @Nullable Thread thread;

  synchronized void acquire() {
    if (members++ == 0) {
      executor = new ScheduledThreadPoolExecutor(1, this::newThread);
      executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }
  }

  private Thread newThread(Runnable work) {
    Thread created = factory.newThread(work);
    thread = created;
    return created;
  }

  /** Releasing the last member stops the thread and waits for it. */
  void release() {
    Thread last;
    synchronized (this) {
      if (--members > 0 || executor == null) {
        return;
      }
      executor.shutdownNow();
      executor = null;
      last = thread;
      thread = null;
    }
    if (last != null && last != Thread.currentThread()) {
      join(last);
    }
  }

  private static void join(Thread last) {
    try {
      last.join(TimeUnit.SECONDS.toMillis(END_SECONDS_MAX));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs {@code task} later; never, if no member is left then. */
  void schedule(Runnable task, long delayNanos) {
    ScheduledThreadPoolExecutor running;
    synchronized (this) {
      running = executor;
    }
    if (running != null) {
      var _ = submit(running, task, delayNanos);
    }
  }

  private static Future<?> submit(
      ScheduledThreadPoolExecutor running, Runnable task, long delayNanos) {
    try {
      return running.schedule(() -> runLogged(task), delayNanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // The last member was closed in the meantime.
      return CompletableFuture.completedFuture(null);
    }
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      log.error("a listener failed", e);
    }
  }

  /** Runs {@code task} on the thread, and returns when it has run. */
  public void runAndWait(Runnable task) {
    if (Thread.currentThread() == thread) {
      task.run();
      return;
    }
    Future<?> future;
    synchronized (this) {
      future = executor == null ? null : submit(executor, task, 0);
    }
    boolean interrupted = false;
    while (future != null && !future.isDone()) {
      try {
        future.get();
      } catch (InterruptedException e) {
        interrupted = true;
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
