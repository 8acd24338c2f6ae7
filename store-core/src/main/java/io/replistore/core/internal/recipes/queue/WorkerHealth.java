package io.replistore.core.internal.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;

/** Shows in the store's health why a worker cannot work. */
final class WorkerHealth {
  private static final String KIND = "a worker of queue";

  /** With good and bad items mixed, the handler's status changes many times per second. */
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  /** Whether the store accepts its requests, as of the last one. */
  final BlockedRecipes.Status requests;

  private final BlockedRecipes.Status threads;
  private final BlockedRecipes.Status handler;
  private final WorkerPace pace;
  private final int spareThreads;

  @GuardedBy("this")
  private int hung;

  WorkerHealth(QueueStorage storage, WorkerOptions options, WorkerPace pace) {
    BlockedRecipes recipes = storage.sessions().registry().blocked();
    this.pace = pace;
    requests = recipes.add(KIND, storage.name());
    threads = recipes.add(KIND, storage.name());
    Ticker ticker = storage.sessions().context().ticker();
    handler = recipes.add(KIND, storage.name(), new LogThrottle(ticker::nanos, WARNING_INTERVAL));
    spareThreads = options.concurrency();
  }

  /** Synchronized, so that the last report has the latest state of the pace. */
  synchronized void onHandlerEnded() {
    String problem = pace.problem();
    if (problem == null) {
      handler.onWorking();
    } else {
      handler.onBlocked(problem);
    }
  }

  synchronized void onHandlerAbandoned() {
    if (++hung > spareThreads) {
      threads.onBlocked(
          hung
              + " handlers hang and ignore their interrupts, and no thread is left to replace them");
    }
  }

  synchronized void onAbandonedHandlerReturned() {
    if (--hung <= spareThreads) {
      threads.onWorking();
    }
  }

  synchronized void close() {
    List.of(requests, threads, handler).forEach(BlockedRecipes.Status::close);
  }
}
