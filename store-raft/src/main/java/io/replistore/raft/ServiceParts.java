package io.replistore.raft;

import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.util.DaemonThreadFactory;
import io.replistore.core.util.DaemonThreadFactory.DaemonThread;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the parts of a {@link RaftService}. */
final class ServiceParts {
  private static final Logger log = LoggerFactory.getLogger(RaftService.class);

  private ServiceParts() {}

  /** Removes and closes all parts in order. Adjacent jobs and workers drain together. */
  static void close(Deque<AutoCloseable> parts) {
    // A worker does not wait for the handler that closes it, and recognizes that handler by its
    // thread.
    boolean mayBeHandler = Thread.currentThread() instanceof DaemonThread;
    while (!parts.isEmpty()) {
      List<AutoCloseable> work = new ArrayList<>();
      while (!mayBeHandler && isWork(parts.peek())) {
        work.add(parts.pop());
      }
      if (work.isEmpty()) {
        closeOrLog(parts.pop());
      } else {
        drainTogether(work);
      }
    }
  }

  private static boolean isWork(@Nullable AutoCloseable part) {
    return part instanceof QueueWorker
        || part instanceof LeaderWorker
        || part instanceof ScheduledJob;
  }

  /** Passes an interrupt on, because that cuts a drain short. */
  private static void drainTogether(List<AutoCloseable> work) {
    ThreadFactory factory = DaemonThreadFactory.numbered("replistore-drain-");
    List<Thread> threads =
        work.stream().map(part -> factory.newThread(() -> closeOrLog(part))).toList();
    threads.forEach(Thread::start);
    boolean isInterrupted = false;
    for (Thread thread : threads) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          isInterrupted = true;
          threads.forEach(Thread::interrupt);
        }
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static void closeOrLog(AutoCloseable part) {
    try {
      part.close();
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      log.warn("cannot close a part of the service", e);
    }
  }
}
