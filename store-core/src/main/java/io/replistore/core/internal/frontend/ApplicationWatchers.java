package io.replistore.core.internal.frontend;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.RelayListener;
import io.replistore.api.keyspace.KeySpaceWatcher;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.frontend.scope.ForwardingWatcher;
import io.replistore.core.internal.recipes.runtime.ForwardingListener;
import io.replistore.core.internal.recipes.runtime.UnhandledEnds;
import java.util.Objects;

/**
 * Opens the watchers of the public API, and reports their ends. A lambda usually reads only the
 * events, so the application would not notice one.
 */
record ApplicationWatchers(Backend backend, UnhandledEnds ends) implements FrontendWatches.Opener {
  @Override
  public Watcher open(KeyRange range, WatchOptions options, WatchListener listener) {
    Object target = ForwardingListener.targetOf(Objects.requireNonNull(listener, "listener"));
    if (target instanceof RelayListener) {
      return backend.watchForClient(range, options, listener);
    }
    UnhandledEnds.Delivery delivery = ends.add("a watch of", Bytes.empty(), range);
    Watcher watcher = backend.watch(range, options, signal -> deliver(signal, listener, delivery));
    delivery.onOpened();
    return new ForwardingWatcher(watcher, range, delivery::close);
  }

  private static void deliver(
      WatchSignal signal, WatchListener listener, UnhandledEnds.Delivery delivery) {
    String cause =
        switch (signal) {
          case WatchSignal.Compacted(var requested, var oldest) ->
              "it needs revision " + requested + ", but the history was compacted up to " + oldest;
          case WatchSignal.Closed(var failure) ->
              failure == null ? null : StoreException.describe(failure);
          case WatchSignal.Events _, WatchSignal.Progress _ -> null;
        };
    if (cause == null) {
      listener.onSignal(signal);
    } else {
      delivery.end(cause, handles(listener, signal), () -> listener.onSignal(signal));
    }
  }

  private static boolean handles(WatchListener listener, WatchSignal end) {
    Object target = ForwardingListener.targetOf(listener);
    Class<?> type = target instanceof KeySpaceWatcher ? KeySpaceWatcher.class : WatchHandler.class;
    String method = end instanceof WatchSignal.Compacted ? "onCompacted" : "onClosed";
    return type.isInstance(target) && UnhandledEnds.overrides(target, type, method);
  }
}
