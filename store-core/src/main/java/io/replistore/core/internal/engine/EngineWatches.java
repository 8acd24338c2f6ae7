package io.replistore.core.internal.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.CompactionWarning;
import io.replistore.core.internal.recipes.view.OpenViews;
import io.replistore.core.internal.recipes.view.ViewContext;
import java.util.function.UnaryOperator;

/** Registers watchers with this member's hub, and tracks the live views. */
final class EngineWatches implements Watches, AutoCloseable {
  private final LocalState state;
  private final OpenViews views;
  private final CompactionWarning warning;

  /**
   * Creates the watches of {@code state}.
   *
   * @param callbacks completes the futures of views
   * @param ownCallbacks resumes a view when a read has completed
   */
  EngineWatches(
      LocalState state,
      EngineKeyValueStore keyValues,
      Callbacks callbacks,
      Callbacks ownCallbacks) {
    this.state = state;
    this.warning = new CompactionWarning(state.ticker());
    this.views =
        new OpenViews(
            new ViewContext(
                keyValues,
                keyValues.async(ownCallbacks),
                own(),
                state.threads()::callListener,
                callbacks,
                state.threads().background(),
                state.ticker(),
                state.memory(),
                () -> state.serving().now().epoch(),
                state.alarmSources().blockedRecipes()));
  }

  @Override
  public Watcher watch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    state.serving().checkNotStopped();
    WatchOptions chosen = options.apply(WatchOptions.DEFAULT);
    return settled(state.hub().register(range, chosen, warning.around(range, listener)));
  }

  private Watcher settled(Watcher registered) {
    state.threads().dispatcher().settle();
    return new SettlingWatcher(registered, state.threads().dispatcher());
  }

  /** The variant for the library's own handlers. */
  Watches own() {
    return new Own();
  }

  private final class Own implements Watches {
    @Override
    public Watcher watch(
        KeyRange range, UnaryOperator<WatchOptions> options, WatchListener handler) {
      state.serving().check();
      return settled(state.hub().registerOwn(range, options.apply(WatchOptions.DEFAULT), handler));
    }

    @Override
    public SnapshotAndWatch snapshotAndWatch(
        KeyRange range, UnaryOperator<WatchOptions> options, WatchListener handler) {
      return views.snapshotAndWatch(this, range, options, handler);
    }

    @Override
    public LiveView view(KeyRange range, UnaryOperator<ViewOptions> options) {
      return EngineWatches.this.view(range, options);
    }
  }

  /**
   * A watcher that settles the dispatcher after each call, so that a store without threads calls
   * its listener.
   */
  private record SettlingWatcher(Watcher watcher, Dispatcher dispatcher) implements Watcher {
    @Override
    public KeyRange range() {
      return watcher.range();
    }

    @Override
    public void requestProgress() {
      watcher.requestProgress();
      dispatcher.settle();
    }

    @Override
    public void suspend() {
      watcher.suspend();
    }

    @Override
    public void resume() {
      watcher.resume();
      dispatcher.settle();
    }

    @Override
    public boolean isEnded() {
      return watcher.isEnded();
    }

    @Override
    public void close() {
      watcher.close();
      dispatcher.settle();
    }
  }

  @Override
  public SnapshotAndWatch snapshotAndWatch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    return views.snapshotAndWatch(this, range, options, listener);
  }

  @Override
  public LiveView view(KeyRange range, UnaryOperator<ViewOptions> options) {
    state.serving().checkNotStopped();
    return views.open(range, options);
  }

  @Override
  public void close() {
    views.close();
  }
}
