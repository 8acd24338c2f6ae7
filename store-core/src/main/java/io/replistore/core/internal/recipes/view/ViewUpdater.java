package io.replistore.core.internal.recipes.view;

import io.replistore.api.error.CompactedException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.recipes.runtime.ListWatch;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Applies listings and events to the view: one call at a time, in the order of revisions. */
record ViewUpdater(RangeView view, RangeLister lister, ViewOptions options, MemoryBudget memory)
    implements ListWatch.Handler {

  @Override
  public CompletableFuture<WatchOptions> list() {
    return (view.needsFirstLoad() ? lister.readFirst(view::onLocalData) : lister.read())
        .thenApply(this::onListed);
  }

  private WatchOptions onListed(TreeSnapshot listed) {
    view.onListed(listed);
    return WatchOptions.DEFAULT.from(listed.revision().next());
  }

  @Override
  public boolean onFailure(StoreException failure) {
    if (RequestFailures.isTemporary(failure)
        || failure instanceof CompactedException
        || (failure instanceof LimitExceededException && !view.isOwn())) {
      view.onRetrying(failure);
      return true;
    }
    view.end(failure);
    return false;
  }

  /** Reads fail or are stale during a pause, so the time spent waiting for a leader counts. */
  @Override
  public Duration pause(Duration backoff) {
    Duration left = view.isOwn() ? backoff : backoff.minus(lister.sinceLastRequest());
    return left.isNegative() ? Duration.ZERO : left;
  }

  @Override
  public void onWatching() {
    view.onWatching();
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    EntryTree tree = applied(view.held().tree(), signal.events());
    try {
      RangeLister.check(EntryTree.size(tree), EntryTree.bytes(tree), options, memory);
    } catch (LimitExceededException e) {
      if (onFailure(e)) {
        view.relist();
      }
      return;
    }
    view.change(state -> state.moved(new TreeSnapshot(tree, signal.revision())));
  }

  private static @Nullable EntryTree applied(@Nullable EntryTree tree, List<Event> events) {
    EntryTree result = tree;
    for (Event event : events) {
      result =
          event.type() == Event.Type.PUT
              ? EntryTree.put(result, event.keyValue())
              : EntryTree.remove(result, event.key());
    }
    return result;
  }

  @Override
  public void onProgress(WatchSignal.Progress signal) {
    TreeSnapshot now = view.held();
    if (signal.revision().isAfter(now.revision())) {
      view.change(state -> state.moved(new TreeSnapshot(now.tree(), signal.revision())));
    }
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    view.change(now -> now.listing(null));
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    Throwable cause = signal.cause();
    if (onFailure(cause == null ? new StoreClosedException() : RangeView.asStoreException(cause))) {
      view.restart();
    }
  }
}
