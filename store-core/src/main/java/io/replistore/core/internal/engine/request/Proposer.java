package io.replistore.core.internal.engine.request;

import io.replistore.core.internal.common.value.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * Commits and applies a command. Replication implements the log as one, and each step of the write
 * path wraps another.
 */
@FunctionalInterface
public interface Proposer {
  /**
   * Proposes a command from any member; does not block.
   *
   * @return the outcome once the command has been applied. A follower waits until it has reached
   *     the revision of a successful outcome, but returns a rejection at once. Fails with {@link
   *     io.replistore.api.error.UnavailableException} if the command will certainly never be
   *     applied, with {@link io.replistore.api.error.IndeterminateException} if the outcome is not
   *     known at the timeout, and with {@link io.replistore.api.error.StoreClosedException} if the
   *     store was closed before the command was proposed
   */
  CompletableFuture<Outcome> propose(Proposal proposal);
}
