package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.store.command.Command;
import java.util.concurrent.CompletableFuture;

/**
 * Replicates the lessor's decisions. Calls do not block. A future completes when this member has
 * applied the command and notified the {@link Lessor}. It fails if the command was not applied or
 * its outcome is unknown. Called from any thread, without a lock; the command may be applied before
 * the call returns.
 *
 * <p>Two checkpoints must never be applied out of order. The lessor proposes the next one only when
 * the outcome of the previous one is known or has timed out.
 */
public interface LeaseProposals {
  CompletableFuture<?> propose(Command command);
}
