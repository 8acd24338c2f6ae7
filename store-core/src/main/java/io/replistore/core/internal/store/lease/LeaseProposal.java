package io.replistore.core.internal.store.lease;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.store.command.Command;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A proposal of the lessor. While in flight it is in the timer wheel, which times it out. */
abstract class LeaseProposal extends TimerWheel.Node {
  private static final Log log = Slf4jLog.of(LeaseProposal.class);

  /** Whether its outcome is known, or no longer waited for. */
  boolean settled;

  /** A proposal that needs no state besides its command. */
  static LeaseProposal of(Command command) {
    return new LeaseProposal() {
      @Override
      Command command() {
        return command;
      }
    };
  }

  /** Receives an outcome. */
  @FunctionalInterface
  interface Outcome {
    /**
     * The proposal was applied, or {@code failure} is why that is unknown. Called on any thread.
     */
    void settled(@Nullable Throwable failure);
  }

  /**
   * Sends it to {@code proposals}, and calls {@code outcome} with the result, perhaps before this
   * returns.
   */
  final void send(LeaseProposals proposals, Outcome outcome) {
    CompletableFuture<?> sent;
    try {
      sent = proposals.propose(command());
    } catch (RuntimeException e) {
      sent = CompletableFuture.failedFuture(e);
    }
    var _ = sent.whenComplete((result, failure) -> outcome.settled(unwrapped(failure)));
  }

  abstract Command command();

  private static @Nullable Throwable unwrapped(@Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Futures.cause(failure);
    if (cause != null && !(cause instanceof StoreException)) {
      // A StoreException only means overload or a leader change, so it is not logged.
      log.warn("a lease proposal failed", cause);
    }
    return cause;
  }
}
