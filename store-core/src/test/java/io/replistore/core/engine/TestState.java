package io.replistore.core.engine;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.apply.LeaseListener;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.StateThreads;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.threads.Dispatcher;
import io.replistore.core.time.Ticker;

/** States of members that do everything on the thread of the test. */
public final class TestState {
  private static final long CACHE_BYTES = 1 << 20;

  private TestState() {}

  /** One with what {@code storage} holds, which is closed with it. */
  public static LocalState open(OrderedStorage storage, Ticker ticker) {
    return new LocalState(
        MemberId.of("here"),
        StoreLimits.DEFAULT,
        storage,
        CACHE_BYTES,
        ticker,
        new StateThreads(Dispatcher.on(Runnable::run), Runnable::run),
        LeaseListener.NONE);
  }
}
