package io.replistore.core.internal.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.Dispatcher;

/**
 * A watcher that settles the dispatcher after each call, so that a store without threads calls its
 * listener.
 */
record SettlingWatcher(Watcher watcher, Dispatcher dispatcher) implements Watcher {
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
