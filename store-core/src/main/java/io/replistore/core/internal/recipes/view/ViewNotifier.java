package io.replistore.core.internal.recipes.view;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.common.threads.ListenerNotifier;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Calls one listener with the difference between the newest content and the last one that was
 * reported. For a slow listener, the next difference is simply larger.
 */
final class ViewNotifier extends ListenerNotifier implements Subscription {
  private final ViewListener listener;
  private final Supplier<ViewState> newest;
  private final Consumer<ViewNotifier> onEnd;

  /** The contents last reported to the listener. Written by the running turn. */
  private ViewState reported = ViewState.NONE;

  ViewNotifier(
      ViewListener listener,
      Supplier<ViewState> newest,
      Executor executor,
      Consumer<ViewNotifier> onEnd) {
    super("a view listener", executor);
    this.listener = listener;
    this.newest = newest;
    this.onEnd = onEnd;
  }

  @Override
  protected void report() {
    ViewState before = reported;
    ViewState now = newest.get();
    reported = now;
    List<ViewChange> changes =
        TreeDifference.between(before.snapshot().tree(), now.snapshot().tree());
    if (!changes.isEmpty()) {
      call(() -> listener.onChanged(new ViewUpdate(before.snapshot(), now.snapshot(), changes)));
    }
    if (before.listings() == 0 && now.listings() > 0) {
      call(() -> listener.onReady(now.snapshot()));
    } else if (now.listings() > before.listings()) {
      call(() -> listener.onRelisted(now.snapshot()));
    }
    if (now.isClosed()) {
      call(() -> listener.onClosed(now.failure()));
      close();
    }
  }

  @Override
  public void close() {
    super.close();
    onEnd.accept(this);
  }
}
