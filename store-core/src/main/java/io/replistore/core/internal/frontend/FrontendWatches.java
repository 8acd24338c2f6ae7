package io.replistore.core.internal.frontend;

import io.replistore.api.KeyRange;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.view.OpenViews;
import io.replistore.core.time.Ticker;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Adds sources, views and snapshots to the watchers of a {@link Backend}. */
final class FrontendWatches implements Watches {
  private final Backend backend;
  private final Ticker ticker;
  private final Opener opener;
  private final Supplier<OpenViews> views;

  /** Takes a supplier of the views, because the views themselves need watches. */
  FrontendWatches(Backend backend, Ticker ticker, Opener opener, Supplier<OpenViews> views) {
    this.backend = backend;
    this.ticker = ticker;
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
  public WatchSource<WatchSignal> pull(KeyRange range, UnaryOperator<WatchOptions> options) {
    backend.checkNotStopped();
    return new PulledWatch(backend, ticker, range, options.apply(WatchOptions.DEFAULT));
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
