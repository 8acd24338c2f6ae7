package io.replistore.core.internal.recipes.view;

import io.replistore.api.KeyRange;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.OwnView;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewOptions;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The live views of a store. They have to be closed here, because a view that has not read its
 * range yet has no watcher whose end would close it.
 */
public final class OpenViews implements AutoCloseable {
  private final ViewContext context;
  private final Set<RangeView> views = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  public OpenViews(ViewContext context) {
    this.context = context;
  }

  /** Implements {@link Watches#view}. */
  public LiveView open(KeyRange range, UnaryOperator<ViewOptions> options) {
    requireKeys(range);
    ViewOptions chosen = Objects.requireNonNull(options.apply(ViewOptions.DEFAULT), "options");
    RangeView view =
        new RangeView(context, range, chosen, options instanceof OwnView, views::remove);
    views.add(view);
    if (closed) {
      view.close();
      throw new StoreClosedException();
    }
    view.start();
    return view;
  }

  /** Implements {@link Watches#snapshotAndWatch} for {@code watches}. */
  public SnapshotAndWatch snapshotAndWatch(
      Watches watches,
      KeyRange range,
      UnaryOperator<WatchOptions> options,
      WatchListener listener) {
    requireKeys(range);
    RangeResult snapshot = context.reads().range(range);
    Watcher watcher =
        watches.watch(range, o -> options.apply(o).from(snapshot.revision().next()), listener);
    return new SnapshotAndWatch(snapshot, watcher);
  }

  private static void requireKeys(KeyRange range) {
    if (range.isEmpty()) {
      throw new InvalidRangeException(range.start(), range.start());
    }
  }

  /** Ends the views and rejects new ones. */
  @Override
  public void close() {
    closed = true;
    views.forEach(view -> view.end(new StoreClosedException()));
  }
}
