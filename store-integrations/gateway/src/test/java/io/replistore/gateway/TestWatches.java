package io.replistore.gateway;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.Proxies;
import java.util.function.UnaryOperator;

/** Lets a test intercept the opening of a watcher. */
@FunctionalInterface
public interface TestWatches extends Watches {
  /** Wraps the store so that {@code watches} opens its watchers. */
  static ReplicatedStore in(ReplicatedStore store, TestWatches watches) {
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) ->
            method.getName().equals("watch") ? watches : Proxies.call(store, method, args));
  }

  @Override
  Watcher watch(KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener);

  @Override
  default SnapshotAndWatch snapshotAndWatch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  default WatchSource<WatchSignal> pull(KeyRange range, UnaryOperator<WatchOptions> options) {
    throw new UnsupportedOperationException();
  }

  @Override
  default LiveView view(KeyRange range, UnaryOperator<ViewOptions> options) {
    throw new UnsupportedOperationException();
  }
}
