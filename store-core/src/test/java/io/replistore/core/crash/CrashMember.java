package io.replistore.core.crash;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.time.ManualTicker;
import java.util.List;
import java.util.concurrent.Executor;

/** Creates the state of a standalone member. */
final class CrashMember {
  private static final int BATCH_ENTRIES = 20;

  private CrashMember() {}

  /** A state that removes compacted versions on {@code background}. */
  static LocalState open(OrderedStorage storage, Executor background) {
    return new LocalState(
        MemberId.of("crashing"),
        StoreLimits.DEFAULT,
        storage,
        1 << 20,
        new ManualTicker(),
        new StateThreads(Dispatcher.on(Runnable::run), background),
        LeaseListener.NONE);
  }

  /** Applies the log from the applied index of {@code state} up to {@code last}, in batches. */
  static void applyUpTo(LocalState state, long last, Runnable afterBatch) {
    while (state.machine().appliedIndex() < last) {
      long first = state.machine().appliedIndex() + 1;
      List<LogEntry> batch = CrashLog.entries(first, Math.min(last, first + BATCH_ENTRIES - 1));
      state.machine().apply(batch);
      afterBatch.run();
    }
  }
}
