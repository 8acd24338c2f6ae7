package io.replistore.core.internal.frontend.scope;

import io.replistore.api.KeyRange;
import io.replistore.api.StoredList;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.recipes.runtime.ForwardingListener;
import io.replistore.core.internal.recipes.runtime.MappedSource;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Watches on the keys of a namespace. */
record NamespacedWatches(Watches watches, KeyPrefix prefix, NamespacedResponses responses)
    implements Watches {
  @Override
  public Watcher watch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    return own(watches.watch(prefix.whole(range), options, own(listener)), range);
  }

  @Override
  public WatchSource<WatchSignal> pull(KeyRange range, UnaryOperator<WatchOptions> options) {
    return new MappedSource<>(watches.pull(prefix.whole(range), options), this::own);
  }

  @Override
  public SnapshotAndWatch snapshotAndWatch(
      KeyRange range, UnaryOperator<WatchOptions> options, WatchListener listener) {
    SnapshotAndWatch both = watches.snapshotAndWatch(prefix.whole(range), options, own(listener));
    return new SnapshotAndWatch(responses.range(both.snapshot()), own(both.watcher(), range));
  }

  @Override
  public LiveView view(KeyRange range, UnaryOperator<ViewOptions> options) {
    return new NamespacedView(watches.view(prefix.whole(range), options), range, prefix);
  }

  private static Watcher own(Watcher watcher, KeyRange range) {
    return new ForwardingWatcher(watcher, range, () -> {});
  }

  private WatchListener own(WatchListener listener) {
    Objects.requireNonNull(listener, "listener");
    return new ForwardingListener(listener, signal -> listener.onSignal(own(signal)));
  }

  private WatchSignal own(WatchSignal signal) {
    return signal instanceof WatchSignal.Events events
        ? new WatchSignal.Events(own(events.events()), events.revision())
        : signal;
  }

  private List<Event> own(List<Event> events) {
    return events instanceof StoredList<Event> stored
        ? stored.mapped(prefix::own)
        : events.stream().map(prefix::own).toList();
  }
}
