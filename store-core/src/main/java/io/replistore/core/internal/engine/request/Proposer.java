package io.replistore.core.internal.engine.request;

import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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

  /**
   * The same with the caller's own ID, if it has one. Other members may propose copies, so this
   * never changes the ID, and the outcome may be {@link Outcome.Forgotten} or {@link
   * Outcome.ResponseLost}.
   */
  default CompletableFuture<Outcome> propose(
      Command command, @Nullable RequestId id, Duration timeout) {
    if (id != null) {
      throw new UnsupportedOperationException("this proposer takes no request IDs");
    }
    return propose(command, timeout);
  }

  /** A proposer that takes IDs. */
  @FunctionalInterface
  interface WithIds extends Proposer {
    @Override
    CompletableFuture<Outcome> propose(Command command, @Nullable RequestId id, Duration timeout);

    @Override
    default CompletableFuture<Outcome> propose(Command command, Duration timeout) {
      return propose(command, null, timeout);
    }
  }
}
