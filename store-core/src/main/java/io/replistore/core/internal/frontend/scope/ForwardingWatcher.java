package io.replistore.core.internal.frontend.scope;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.Watcher;

/** A watcher that reports {@code range} as its own, and runs {@code onClose} when it is closed. */
public record ForwardingWatcher(Watcher watcher, KeyRange range, Runnable onClose)
    implements Watcher {
  @Override
  public void requestProgress() {
    watcher.requestProgress();
  }

  @Override
  public void suspend() {
    watcher.suspend();
  }

  @Override
  public void resume() {
    watcher.resume();
  }

  @Override
  public boolean isEnded() {
    return watcher.isEnded();
  }

  @Override
  public void close() {
    onClose.run();
    watcher.close();
  }
}
