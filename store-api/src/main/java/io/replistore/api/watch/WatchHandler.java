package io.replistore.api.watch;

/**
 * A {@link WatchListener} with one method for each kind of signal. {@link #onCompacted} must be
 * implemented, so that it cannot be forgotten. The contract is that of {@link WatchListener}.
 *
 * <pre>{@code
 * store.watch().watch(range, o -> o.from(revision), new WatchHandler() {
 *   public void onEvents(WatchSignal.Events events) { apply(events.events()); }
 *   public void onCompacted(WatchSignal.Compacted compacted) { readAgain(); }
 * });
 * }</pre>
 */
public interface WatchHandler extends WatchListener {
  /** Called when keys have changed. */
  void onEvents(WatchSignal.Events events);

  /** Called when the watcher has missed changes because of a compaction, and has ended. */
  void onCompacted(WatchSignal.Compacted compacted);

  /** Called when all events up to a revision have been delivered. Does nothing by default. */
  default void onProgress(WatchSignal.Progress progress) {}

  /** Called when the watcher has ended. Does nothing by default. */
  default void onClosed(WatchSignal.Closed closed) {}

  @Override
  default void onSignal(WatchSignal signal) {
    switch (signal) {
      case WatchSignal.Events events -> onEvents(events);
      case WatchSignal.Progress progress -> onProgress(progress);
      case WatchSignal.Compacted compacted -> onCompacted(compacted);
      case WatchSignal.Closed closed -> onClosed(closed);
    }
  }
}
