package io.replistore.client.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.frontend.CompactionWarning;
import io.replistore.core.internal.recipes.view.OpenViews;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Opens watchers whose listeners run on {@code threads}, and views. */
record RemoteWatches(
    Watchers watchers,
    WatchStart start,
    Executor threads,
    CompactionWarning warning,
    Supplier<OpenViews> views)
    implements Watches {
  @Override
  public Watcher watch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    WatchOptions chosen = options.apply(WatchOptions.DEFAULT);
    if (chosen.start().isEmpty()) {
      start.catchUp(range);
    }
    return watchers.open(range, chosen, warning.around(range, listener), threads);
  }

  @Override
  public SnapshotAndWatch snapshotAndWatch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    return views.get().snapshotAndWatch(this, range, options, listener);
  }

  @Override
  public LiveView view(KeyRange range, UnaryOperator<ViewOptions> options) {
    return views.get().open(range, options);
  }
}
