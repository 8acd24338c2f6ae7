package io.replistore.simulation;

import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A member's interface to the rest of the cluster. */
interface Group {
  /**
   * Appends a proposal from the lessor of {@code from}, if {@code from} is still the leader in
   * {@code term}. Completes when {@code from} has applied it.
   */
  CompletableFuture<Outcome> propose(Replica from, long term, Command command);

  /** Records that a renewal requested at {@code call} was acknowledged. */
  void renewed(Replica by, Command.GrantedLease lease, long ttlMillis, Duration call);

  /** Records a failure, which is thrown after this step because some callers would swallow it. */
  void fail(AssertionError failure);
}
