package io.replistore.core.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreException;
import io.replistore.core.recipes.request.BlockedRecipes;
import java.util.HashSet;
import java.util.Set;

/** Combines what a worker's threads report into its entries in the store's health. */
final class WorkerHealth {
  private static final String KIND = "a worker of queue";

  private final BlockedRecipes.Status requests;
  private final BlockedRecipes.Status handlers;
  private final int spareThreads;

  /** The threads whose last attempt has failed. */
  @GuardedBy("this")
  private final Set<Object> failing = new HashSet<>();

  @GuardedBy("this")
  private int hung;

  WorkerHealth(BlockedRecipes recipes, String queue, int spareThreads) {
    this.requests = recipes.add(KIND, queue);
    this.handlers = recipes.add(KIND, queue);
    this.spareThreads = spareThreads;
  }

  synchronized void onFailure(Object thread, StoreException failure) {
    failing.add(thread);
    requests.onFailure(failure);
  }

  synchronized void onWorking(Object thread) {
    if (failing.remove(thread) && failing.isEmpty()) {
      requests.onWorking();
    }
  }

  synchronized void onHandlerAbandoned() {
    if (++hung > spareThreads) {
      handlers.onBlocked(
          hung
              + " handlers hang and ignore their interrupts, and no thread is left to replace them");
    }
  }

  synchronized void onAbandonedHandlerReturned() {
    if (--hung <= spareThreads) {
      handlers.onWorking();
    }
  }

  void close() {
    requests.close();
    handlers.close();
  }
}
