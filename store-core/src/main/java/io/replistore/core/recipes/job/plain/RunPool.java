package io.replistore.core.recipes.job.plain;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.recipes.job.ownership.JobHost;
import io.replistore.core.threads.DaemonPool;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The threads on which the plain jobs of one host run. Short runs that are due together share a
 * few. The pool doubles at each check that finds the waiting runs more than a second from their
 * start, judged by the runs that have ended since the last one. It has no limit, because handlers
 * may wait for each other, and it does not matter whether they wait for a lock or a socket.
 */
final class RunPool {
  /** So many runs start without waiting for a check. */
  static final int THREADS_MIN = 16;

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final int CHECKS_PER_SECOND = 5;

  private final JobHost host;
  private final DaemonPool threads =
      new DaemonPool("replistore-jobs-idle", THREADS_MIN, Integer.MAX_VALUE, () -> {});
  private final AtomicLong ended = new AtomicLong();

  @GuardedBy("this")
  private boolean isChecking;

  RunPool(JobHost host) {
    this.host = host;
    host.onClose(threads::shutdown);
  }

  /** Runs tasks under {@code threadName}, with the context class loader of the calling thread. */
  Executor as(String threadName) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> execute(() -> run(task, threadName, loader));
  }

  private void run(Runnable task, String name, @Nullable ClassLoader loader) {
    Thread thread = Thread.currentThread();
    String idleName = thread.getName();
    ClassLoader idleLoader = thread.getContextClassLoader();
    thread.setName(name);
    thread.setContextClassLoader(loader);
    try {
      task.run();
    } finally {
      ended.incrementAndGet();
      thread.setName(idleName);
      thread.setContextClassLoader(idleLoader);
    }
  }

  private synchronized void execute(Runnable task) {
    if (!isChecking) {
      // The threads of an earlier burst have exited, and the next one starts small again.
      resize(Math.min(threads.getCorePoolSize(), threads.getPoolSize() + THREADS_MIN));
    }
    threads.execute(task);
    if (!isChecking) {
      checkLater();
    }
  }

  @GuardedBy("this")
  private void checkLater() {
    isChecking = !threads.getQueue().isEmpty();
    if (isChecking) {
      long endedBefore = ended.get();
      host.after(CHECK_INTERVAL, () -> check(endedBefore));
    }
  }

  private synchronized void check(long endedBefore) {
    int waiting = threads.getQueue().size();
    checkLater(); // first, because starting a thread may fail
    if (waiting > (ended.get() - endedBefore) * CHECKS_PER_SECOND) {
      int size = threads.getCorePoolSize();
      resize(size + Math.min(size, waiting));
    }
  }

  @GuardedBy("this")
  private void resize(int size) {
    if (size > threads.getCorePoolSize()) {
      threads.setMaximumPoolSize(size);
      threads.setCorePoolSize(size);
    } else if (size < threads.getCorePoolSize()) {
      threads.setCorePoolSize(size);
      threads.setMaximumPoolSize(size);
    }
  }
}
