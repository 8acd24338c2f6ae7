package io.replistore.core.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.recipes.request.BlockedRecipes;
import io.replistore.core.recipes.session.FailureStreak;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether a worker can work, for the store's health and for the worker's own pace. A worker whose
 * handler fails for several different items in a row <em>keeps failing</em>, as defined by {@link
 * FailureStreak}. One of its threads then probes with one item at a time, until one succeeds.
 */
final class WorkerHealth {
  private static final String KIND = "a worker of queue";

  private static final int REMEMBERED_ITEMS_MAX = 1_000;

  /** Shorter than for other owners, because good items wait for the next probe. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /** Whether the store accepts its requests, as of the last one. */
  final BlockedRecipes.Status requests;

  private final BlockedRecipes.Status threads;
  private final BlockedRecipes.Status handler;
  private final int spareThreads;
  private final Ticker ticker;

  @GuardedBy("this")
  private int hung;

  @GuardedBy("this")
  private final FailureStreak streak = new FailureStreak();

  /** The items of the streak, each with its last failed delivery. */
  @GuardedBy("this")
  private final Map<String, Long> failed = new HashMap<>();

  @GuardedBy("this")
  private final Backoff pauses;

  /** The latest pause between probes; null while the worker runs normally. */
  @GuardedBy("this")
  private @Nullable Deadline pause;

  @GuardedBy("this")
  private @Nullable Object prober;

  @GuardedBy("this")
  private boolean closed;

  WorkerHealth(QueueStorage storage, WorkerOptions options) {
    BlockedRecipes recipes = storage.sessions().registry().blocked();
    ticker = storage.ticker();
    requests = recipes.add(KIND, storage.name());
    threads = recipes.add(KIND, storage.name());
    handler = recipes.add(KIND, storage.name());
    spareThreads = options.concurrency();
    Duration max = Collections.min(List.of(options.backoffMax(), PAUSE_MAX));
    pauses = new Backoff(Collections.min(List.of(options.backoffMin(), max)), max);
  }

  /** Returns false while another thread probes. {@link #endTurn} must follow. */
  synchronized boolean beginTurn(Object thread) {
    if (isProbing() && prober == null) {
      prober = thread;
    }
    return !isProbing() || thread.equals(prober);
  }

  synchronized void endTurn(Object thread) {
    if (thread.equals(prober)) {
      prober = null;
      notifyAll();
    }
  }

  synchronized void awaitTurn() throws InterruptedException {
    while (isProbing() && prober != null && !closed) {
      wait();
    }
  }

  synchronized boolean isProbing() {
    return pause != null;
  }

  /** Null unless it is the turn of {@code thread} to probe. */
  synchronized @Nullable Deadline probePause(Object thread) {
    return thread.equals(prober) ? pause : null;
  }

  synchronized long failedDelivery(Item item) {
    return failed.getOrDefault(item.id(), -1L);
  }

  /**
   * Returns whether the worker keeps failing. One item that fails again and again proves nothing.
   */
  synchronized boolean onItemFailed(String id, long delivery, Throwable cause) {
    if (failed.size() == REMEMBERED_ITEMS_MAX) {
      failed.clear();
    }
    if (failed.put(id, delivery) == null || streak.keepsFailing()) {
      streak.onFailure(cause);
    }
    if (streak.keepsFailing()) {
      if (pause == null || pause.isOver()) {
        pause = Deadline.after(pauses.next(), ticker);
      }
      handler.onBlocked(
          "its handler keeps failing, so it tries one item at a time: " + streak.cause());
    }
    return streak.keepsFailing();
  }

  synchronized void onItemSucceeded() {
    streak.reset();
    failed.clear();
    handler.onWorking();
    endProbing();
  }

  /**
   * Also called when a probe finds no item, because the worker then needs its share to show that it
   * works. The alarm and the streak last until it does.
   */
  synchronized void endProbing() {
    pause = null;
    pauses.reset();
    notifyAll();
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
    closed = true;
    List.of(requests, threads, handler).forEach(BlockedRecipes.Status::close);
    notifyAll();
  }
}
