package io.replistore.core.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.recipes.queue.Waiter.Choice;
import io.replistore.core.recipes.request.BlockedRecipes;
import io.replistore.core.recipes.session.FailureStreak;
import io.replistore.core.time.Backoff;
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

  /** The failures may be the items'. So many are therefore tried in their order, and at once. */
  private static final int RUN_MAX = 32;

  /** Shorter than for other owners, because good items wait for the next probe. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /** Whether the store accepts its requests, as of the last one. */
  final BlockedRecipes.Status requests;

  private final BlockedRecipes.Status threads;
  private final BlockedRecipes.Status handler;
  private final int spareThreads;

  @GuardedBy("this")
  private int hung;

  @GuardedBy("this")
  private final FailureStreak streak = new FailureStreak();

  /** The items that began the streak, each with its last failed delivery. */
  @GuardedBy("this")
  private final Map<String, Long> failed = new HashMap<>();

  @GuardedBy("this")
  private final Backoff pauses;

  /** How many probes have failed; negative while the worker runs normally. */
  @GuardedBy("this")
  private long probes = -1;

  @GuardedBy("this")
  private @Nullable Object prober;

  @GuardedBy("this")
  private boolean closed;

  WorkerHealth(BlockedRecipes recipes, String queue, WorkerOptions options) {
    requests = recipes.add(KIND, queue);
    threads = recipes.add(KIND, queue);
    handler = recipes.add(KIND, queue);
    spareThreads = options.concurrency();
    Duration max = Collections.min(List.of(options.backoffMax(), PAUSE_MAX));
    pauses = new Backoff(Collections.min(List.of(options.backoffMin(), max)), max);
  }

  /**
   * What {@code thread} may take next; null while another thread probes. {@link #endTurn} must
   * follow.
   */
  synchronized @Nullable Choice beginTurn(Object thread) {
    if (probes < 0) {
      return Choice.SHARE;
    } else if (prober != null) {
      return null;
    }
    prober = thread;
    return probes < RUN_MAX ? Choice.FIRST : probes % 2 == 0 ? Choice.LAST : Choice.ANY;
  }

  synchronized void endTurn(Object thread) {
    if (thread.equals(prober)) {
      prober = null;
      notifyAll();
    }
  }

  synchronized void awaitTurn() throws InterruptedException {
    while (probes >= 0 && prober != null && !closed) {
      wait();
    }
  }

  synchronized boolean isProbing() {
    return probes >= 0;
  }

  /** The pause before a probe. With peers that work, nothing waits for this worker. */
  synchronized Duration nextPause(boolean hasPeers) {
    return hasPeers || probes > RUN_MAX ? pauses.next() : Duration.ZERO;
  }

  synchronized boolean hasJustFailed(Item item) {
    return failed.getOrDefault(item.id(), -1L) == item.deliveries().count();
  }

  /**
   * Returns whether the worker keeps failing. One item that fails again and again proves nothing.
   */
  synchronized boolean onItemFailed(String id, long delivery, Throwable cause) {
    if (streak.keepsFailing() || failed.put(id, delivery) == null) {
      streak.onFailure(cause);
    }
    if (streak.keepsFailing()) {
      failed.clear();
      probes++;
      handler.onBlocked(
          "its handler keeps failing, so it tries one item at a time: " + streak.cause());
    }
    return streak.keepsFailing();
  }

  synchronized void onItemSucceeded() {
    streak.reset();
    failed.clear();
    pauses.reset();
    endProbing();
  }

  /**
   * A probe has found no item for long, so no work is left undone. The next failure continues the
   * streak.
   */
  synchronized void endProbing() {
    if (probes >= 0) {
      probes = -1;
      handler.onWorking();
      notifyAll();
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
    closed = true;
    List.of(requests, threads, handler).forEach(BlockedRecipes.Status::close);
    notifyAll();
  }
}
