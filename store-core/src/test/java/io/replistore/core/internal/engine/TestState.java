package io.replistore.core.internal.engine;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.state.Host;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;

/** Member states that run everything on the test thread. */
public final class TestState {
  private static final long CACHE_BYTES = 1 << 20;

  private TestState() {}

  /** A state backed by {@code storage}, which is closed with it. */
  public static LocalState open(OrderedStorage storage, Ticker ticker) {
    return open(storage, ticker, StoreLimits.DEFAULT, new StandaloneHost());
  }

  public static LocalState open(
      OrderedStorage storage, Ticker ticker, StoreLimits limits, Host host) {
    return new LocalState(
        MemberId.of("here"),
        limits,
        storage,
        MemoryBudget.onHeap().withCacheBytes(CACHE_BYTES),
        ticker,
        new StateThreads(Dispatcher.on(Runnable::run), Runnable::run),
        LeaseListener.NONE,
        host);
  }

  /** An empty state whose requests all run {@code gate} first. */
  public static LocalState gatedBy(StoreLimits limits, Runnable gate) {
    return open(
        new InMemoryStorage(),
        new ManualTicker(),
        limits,
        new StandaloneHost() {
          @Override
          public void admit() {
            gate.run();
          }
        });
  }
}
