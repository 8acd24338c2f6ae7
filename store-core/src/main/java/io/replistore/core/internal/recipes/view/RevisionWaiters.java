package io.replistore.core.internal.recipes.view;

import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.ViewSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The futures waiting for a view to reach a revision. Guarded by the view's lock. Each is completed
 * in its own task, because dependent stages may block.
 */
final class RevisionWaiters {
  private final TreeMap<Revision, List<CompletableFuture<ViewSnapshot>>> waiting = new TreeMap<>();
  private final Executor callbacks;

  RevisionWaiters(Executor callbacks) {
    this.callbacks = callbacks;
  }

  void add(Revision revision, CompletableFuture<ViewSnapshot> waiter) {
    waiting.computeIfAbsent(revision, r -> new ArrayList<>(1)).add(waiter);
  }

  @SuppressWarnings("ReferenceEquality")
  void remove(Revision revision, CompletableFuture<ViewSnapshot> waiter) {
    List<CompletableFuture<ViewSnapshot>> waiters = waiting.get(revision);
    if (waiters != null && waiters.removeIf(each -> each == waiter) && waiters.isEmpty()) {
      waiting.remove(revision);
    }
  }

  /**
   * Removes the waiters whose revision was reached. Run the result without the lock to complete
   * them.
   */
  Runnable reached(ViewSnapshot snapshot) {
    return take(waiting.headMap(snapshot.revision(), true), waiter -> waiter.complete(snapshot));
  }

  /** Removes all waiters. Run the result without the lock to fail them. */
  Runnable failed(StoreException failure) {
    return take(waiting, waiter -> waiter.completeExceptionally(failure.copy()));
  }

  private Runnable take(
      Map<Revision, List<CompletableFuture<ViewSnapshot>>> part,
      Consumer<CompletableFuture<ViewSnapshot>> notify) {
    List<CompletableFuture<ViewSnapshot>> taken = new ArrayList<>();
    part.values().forEach(taken::addAll);
    part.clear();
    return () -> taken.forEach(waiter -> callbacks.execute(() -> notify.accept(waiter)));
  }
}
