package io.replistore.core.internal.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.QuotaUse;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.mvcc.usage.UsageScan;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Measures usage on the callers' threads, one at a time, so that measuring takes at most one CPU.
 */
final class EngineUsage {
  static final int CALLS_MAX = 4;

  private final LocalState state;
  private final Semaphore calls = new Semaphore(CALLS_MAX);
  private final ReentrantLock running = new ReentrantLock(true);

  EngineUsage(LocalState state) {
    this.state = state;
  }

  /** Reads only counters. */
  QuotaUse quotaUse() {
    StoreSize size = state.store().meta().size();
    return new QuotaUse(
        state.reclaimsHistory() ? size.latestBytes() : size.liveBytes(),
        state.limits().quotaBytes(),
        size.writtenBytes() + size.supersededBytes());
  }

  Usage usage(KeyRange keys, int prefixLength) {
    if (!calls.tryAcquire()) {
      throw new OverloadedException("the limit of concurrent usage calls", CALLS_MAX);
    }
    try {
      BlockingWaits.lock(running);
      try {
        state.serving().check();
        return state.read(
            view -> new UsageScan(view, keys, prefixLength, this::nanosIfServing).run());
      } finally {
        running.unlock();
      }
    } finally {
      calls.release();
    }
  }

  /** Closing and repairs wait for the open view, so they abort the measurement. */
  private long nanosIfServing() {
    StoreException rejection = state.serving().now().rejection();
    if (rejection != null) {
      throw rejection;
    }
    return state.ticker().nanos();
  }
}
