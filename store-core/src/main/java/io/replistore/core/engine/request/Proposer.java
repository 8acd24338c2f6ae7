package io.replistore.core.engine.request;

import io.replistore.core.command.Command;
import io.replistore.core.command.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Replicates and applies a command. Every write goes through this interface, which the replication
 * layer implements.
 */
@FunctionalInterface
public interface Proposer {
  /**
   * Proposes {@code command} from any member; does not block.
   *
   * @return the outcome once this member has applied it; fails with {@link
   *     io.replistore.api.error.UnavailableException} if it will certainly never be applied, with
   *     {@link io.replistore.api.error.IndeterminateException} if its outcome is not known when
   *     {@code timeout} has passed, and with {@link io.replistore.api.error.StoreClosedException}
   *     if it was not proposed because the store is closed
   */
  CompletableFuture<Outcome> propose(Command command, Duration timeout);
}
