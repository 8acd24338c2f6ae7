package io.replistore.raft.internal.control.recovery;

import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.peers.Prober;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Decides whether a member that has just started must turn its data into a new cluster. */
@FunctionalInterface
public interface Recovery {
  /**
   * Blocks while the evidence is incomplete.
   *
   * @return what to do to the data directory while it is closed; empty to leave it as it is
   */
  Optional<Runnable> plan(Survivor survivor);

  /** The running member. */
  record Survivor(
      MemberContext context, Prober prober, LongSupplier lastIndex, boolean isDamaged) {}
}
