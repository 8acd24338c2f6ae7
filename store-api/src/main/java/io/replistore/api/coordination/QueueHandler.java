package io.replistore.api.coordination;

/** Processes the items of a {@link QueueWorker}. */
@FunctionalInterface
public interface QueueHandler {
  /**
   * Processes one item. If the handler returns, the worker completes the claim. If the handler
   * throws, even an {@link Error}, the worker releases the claim with a backoff. The handler may
   * also end the claim itself, for example with {@link Claim#completion} in its own transaction.
   * The handler must not pass the claim to work that outlasts the call.
   */
  void handle(Claim claim) throws Exception;
}
