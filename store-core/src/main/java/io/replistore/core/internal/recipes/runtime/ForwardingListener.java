package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;

/**
 * An adapter that reveals the listener behind it, whose type shows how it treats the end of a
 * watch.
 *
 * @param target the listener to which {@code adapter} passes the signals
 */
public record ForwardingListener(Object target, WatchListener adapter) implements WatchListener {
  /** The listener behind all adapters. */
  public static Object targetOf(Object listener) {
    return listener instanceof ForwardingListener outer ? targetOf(outer.target) : listener;
  }

  @Override
  public void onSignal(WatchSignal signal) {
    adapter.onSignal(signal);
  }
}
