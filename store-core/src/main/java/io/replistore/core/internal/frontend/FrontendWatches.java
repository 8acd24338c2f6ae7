package io.replistore.core.internal.frontend;

import io.replistore.api.KeyRange;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.view.OpenViews;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Adds views and snapshots to the watchers of a {@link Backend}. */
final class FrontendWatches implements Watches {
  private final Backend backend;
  private final Opener opener;
  private final Supplier<OpenViews> views;

  /** Takes a supplier of the views, because the views themselves need watches. */
  FrontendWatches(Backend backend, Opener opener, Supplier<OpenViews> views) {
    this.backend = backend;
    this.opener = opener;
    this.views = views;
  }

  /** Opens a watcher on the backend. */
  @FunctionalInterface
  interface Opener {
    Watcher open(KeyRange range, WatchOptions options, WatchListener listener);
  }

  @Override
  public Watcher watch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    backend.checkNotStopped();
    return opener.open(range, options.apply(WatchOptions.DEFAULT), listener);
  }

  @Override
  public SnapshotAndWatch snapshotAndWatch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    return views.get().snapshotAndWatch(this, range, options, listener);
  }

  @Override
  public LiveView view(KeyRange range, UnaryOperator<ViewOptions> options) {
    backend.checkNotStopped();
    return views.get().open(range, options);
  }
}
