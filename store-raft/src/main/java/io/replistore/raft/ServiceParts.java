package io.replistore.raft;

import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.common.util.DaemonThreadFactory.DaemonThread;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Closes the parts of a {@link RaftService}. */
final class ServiceParts {
  private static final Log log = Slf4jLog.of(RaftService.class);

  private final ThreadFactory factory;
  private final AtomicReference<@Nullable Error> firstError = new AtomicReference<>();

  ServiceParts() {
    this(DaemonThreadFactory.numbered("replistore-drain-"));
  }

  ServiceParts(ThreadFactory factory) {
    this.factory = factory;
  }

  /**
   * Removes and closes all parts in order. Adjacent jobs and workers drain together.
   *
   * @throws Error the first one that a part has thrown, after all parts are closed
   */
  void close(Deque<AutoCloseable> parts) {
    // A worker does not wait for the handler that closes it, and recognizes that handler by its
    // thread.
    boolean mayBeHandler = Thread.currentThread() instanceof DaemonThread;
    while (!parts.isEmpty()) {
      List<AutoCloseable> work = new ArrayList<>();
      while (!mayBeHandler && isWork(parts.peek())) {
        work.add(parts.pop());
      }
      if (work.isEmpty()) {
        closePart(parts.pop());
      } else {
        drainTogether(work);
      }
    }
    Error error = firstError.get();
    if (error != null) {
      throw error;
    }
  }

  private static boolean isWork(@Nullable AutoCloseable part) {
    return part instanceof QueueWorker
        || part instanceof LeaderWorker
        || part instanceof ScheduledJob;
  }

  /**
   * An interrupt cuts a drain short. A leader worker must wait for its handler, because the store
   * closes next, which releases the leadership. The hand-over timeout bounds that wait.
   */
  private static boolean mayInterrupt(AutoCloseable part) {
    return !(part instanceof LeaderWorker);
  }

  private void drainTogether(List<AutoCloseable> work) {
    List<Thread> threads = new ArrayList<>();
    List<Thread> interruptible = new ArrayList<>();
    List<AutoCloseable> withoutThread = new ArrayList<>();
    for (AutoCloseable part : work) {
      try {
        Thread thread = factory.newThread(() -> closePart(part));
        thread.start();
        threads.add(thread);
        if (mayInterrupt(part)) {
          interruptible.add(thread);
        }
      } catch (OutOfMemoryError e) { // also at the limit of threads
        withoutThread.add(part);
      }
    }
    withoutThread.forEach(this::closePart);
    boolean isInterrupted = false;
    for (Thread thread : threads) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          isInterrupted = true;
          interruptible.forEach(Thread::interrupt);
        }
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void closePart(AutoCloseable part) {
    boolean isInterrupted = !mayInterrupt(part) && Thread.interrupted();
    try {
      part.close();
    } catch (Exception | Error e) {
      isInterrupted |= e instanceof InterruptedException;
      boolean isThrownLater = e instanceof Error error && firstError.compareAndSet(null, error);
      if (!isThrownLater) {
        log.warn("cannot close a part of the service", e);
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
