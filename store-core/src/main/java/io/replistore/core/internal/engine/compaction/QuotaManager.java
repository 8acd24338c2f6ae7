package io.replistore.core.internal.engine.compaction;

import io.replistore.api.internal.Log;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.Quota;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Keeps a store within its quota: runs the compactors that a rule calls for, and the warning. */
public final class QuotaManager implements AutoCloseable {
  private static final Log log = Slf4jLog.of(QuotaManager.class);

  private final Closer closer = new Closer();
  private final Proposer writes;

  /**
   * Starts to apply {@code rule}.
   *
   * @param heapBytes the heap that the data may take; 0 if the data is on disk
   * @param isLeader whether this member runs the scheduled compactions
   * @param timeout the timeout of a compaction
   */
  public QuotaManager(
      AutoCompaction rule,
      long heapBytes,
      LocalState state,
      Proposer proposer,
      ReadBarrier barrier,
      BooleanSupplier isLeader,
      Duration timeout) {
    AutoCompaction scheduled = rule;
    if (rule instanceof AutoCompaction.NearQuota nearQuota) {
      scheduled = nearQuota.scheduled();
      QuotaCompactor compactor =
          new QuotaCompactor(state, new Quota(heapBytes), proposer, barrier, isLeader, timeout);
      closer.add(compactor::close);
      state.observe(compactor::pollIfNear);
      state.onReclaimingHistory();
      writes = compactor;
    } else {
      writes = proposer;
    }
    closer.add(AutoCompactor.start(scheduled, state, proposer, isLeader, timeout)::close);
    QuotaWarning warning =
        new QuotaWarning(
            state.quota(), state.reclaimsHistory(), state.ticker(), text -> warn(state, text));
    state.observe(() -> warning.check(state.store().meta().size()));
  }

  /** Not on the apply thread, which a blocked log appender would stall. */
  private static void warn(LocalState state, String text) {
    Tasks.executeOrRun(
        state.threads().background(), () -> log.warn("{} member={}", text, state.self()));
  }

  /** Compacts now if the history is near a quota and the rule allows it. Never fails. */
  public CompletableFuture<?> compactIfDue() {
    return writes instanceof QuotaCompactor compactor
        ? compactor.compactIfDue(0)
        : CompletableFuture.completedFuture(null);
  }

  /** The proposer for the application's writes. */
  public Proposer writes() {
    return writes;
  }

  @Override
  public void close() {
    closer.run();
  }
}
