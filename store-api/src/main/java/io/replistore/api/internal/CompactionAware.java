package io.replistore.api.internal;

import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;

/**
 * A listener of the library that handles {@link WatchSignal.Compacted}, so that the store logs no
 * warning about the signal.
 */
@FunctionalInterface
public interface CompactionAware extends WatchListener {
  /** Whether {@code listener} is known to handle the signal. */
  static boolean test(WatchListener listener) {
    return listener instanceof WatchHandler || listener instanceof CompactionAware;
  }
}
