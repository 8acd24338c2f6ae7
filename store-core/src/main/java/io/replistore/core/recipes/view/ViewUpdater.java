package io.replistore.core.recipes.view;

import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies the events of a watcher to the view: one call at a time, in the order of revisions. */
final class ViewUpdater implements WatchHandler {
  private final RangeView view;
  private final ViewOptions options;

  ViewUpdater(RangeView view, ViewOptions options) {
    this.view = view;
    this.options = options;
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    EntryTree tree = applied(view.snapshot().tree(), signal.events());
    try {
      RangeLister.check(EntryTree.size(tree), EntryTree.bytes(tree), options);
    } catch (LimitExceededException e) {
      view.end(e);
      return;
    }
    view.moveTo(new TreeSnapshot(tree, signal.revision()));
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
    TreeSnapshot now = view.snapshot();
    if (signal.revision().isAfter(now.revision())) {
      view.moveTo(new TreeSnapshot(now.tree(), signal.revision()));
    }
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    view.listAgain();
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    Throwable cause = signal.cause();
    view.end(cause == null ? new StoreClosedException() : RangeView.asStoreException(cause));
  }
}
