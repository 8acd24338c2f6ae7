package io.replistore.core.internal.engine;

import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.compaction.QuotaManager;
import io.replistore.core.internal.engine.request.KeyTtls;
import io.replistore.core.internal.engine.request.OverdueTouches;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.RequestValidator;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The steps between a validated command and the log, on the member that received the call. Each
 * step wraps the next one, and adds no thread: a write starts on the caller's thread, and continues
 * on the thread that ends a wait. A write passes the steps in this order:
 *
 * <ol>
 *   <li>{@link KeyTtls} applies the limits to the TTLs of puts.
 *   <li>{@link OverdueTouches} keeps a touch from reviving a key whose expiry is overdue.
 *   <li>{@code QuotaCompactor} compacts and retries if the history has filled the quota. {@link
 *       QuotaManager} adds this step only for the near-quota rule.
 *   <li>The {@linkplain Replication#log log} commits and applies the command.
 * </ol>
 *
 * <p>The store's own commands, for the lessor, membership and compactions, bypass these steps.
 */
public final class WritePath implements Proposer, AutoCloseable {
  private final QuotaManager quota;
  private final Proposer first;

  /**
   * Also starts the compactions that {@code rule} calls for.
   *
   * @param heapBytes the heap that the data may take; 0 if the data is on disk
   * @param isLeader whether this member runs the scheduled compactions
   * @param timeout the timeout of a compaction
   */
  public WritePath(
      LocalState state,
      Replication replication,
      AutoCompaction rule,
      long heapBytes,
      BooleanSupplier isLeader,
      Duration timeout) {
    ReadBarrier barrier = replication.barrier();
    quota = new QuotaManager(rule, heapBytes, state, replication.log(), barrier, isLeader, timeout);
    // From the log outwards.
    Proposer writes = quota.writes();
    writes = new OverdueTouches(state, writes, barrier, replication.leases());
    writes = new KeyTtls(new RequestValidator(state.limits()), writes);
    first = writes;
  }

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    return first.propose(proposal);
  }

  /** See {@link QuotaManager#compactIfDue}. */
  public CompletableFuture<?> compactIfDue() {
    return quota.compactIfDue();
  }

  /** Stops the compactions. */
  @Override
  public void close() {
    quota.close();
  }
}
