package io.replistore.api.coordination;

/**
 * Passes the items of a queue to a {@link QueueHandler}, on daemon threads of its own.
 *
 * <pre>{@code
 * QueueWorker worker = queue.worker(claim -> send(claim.utf8()), o -> o.concurrency(8));
 * }</pre>
 *
 * <p><b>Lifetime.</b> The worker retries every failure until it is closed, its store is closed, or
 * the {@link Session} from which the queue was obtained ends. The loss of the default session is
 * not final, because the store opens a new one. The store's health reports a worker whose requests
 * are rejected. As a bean under the Spring starter, the worker starts with the application context
 * or before a bean that depends on it, and stops with the context.
 *
 * <p><b>Interrupts.</b> A handler is interrupted at its {@linkplain WorkerOptions#itemTimeout
 * timeout}, when its claim is lost, and when {@link #close} stops waiting. That delivery has failed
 * even if the handler then returns, unless it has completed the claim itself. A handler that is
 * still running 5 seconds later is abandoned: its item is released, and another thread takes its
 * place. There are at most twice as many threads as the concurrency; health shows if that is too
 * few.
 *
 * <p><b>Failures.</b> If the handler fails for three different items in a row, the store's health
 * shows that, and the worker probes with one item at a time until one succeeds.
 *
 * <ul>
 *   <li>If another worker or consumer takes items, the probes are up to 10 seconds apart. A failed
 *       probe does not count as a delivery, unless the handler has released or closed the claim
 *       itself.
 *   <li>Otherwise the items may be bad after all, so each probe counts. First deliveries continue
 *       in order and without a pause, so that bad items do not stall good ones. Retries are up to
 *       10 seconds apart, and go to the items with the fewest deliveries.
 *   <li>A worker that finds no item to probe for a minute takes its share again, until its next
 *       failure.
 * </ul>
 *
 * <p>A worker that has just failed an item leaves the item's last delivery to another worker for a
 * minute, if there is one.
 *
 * <p><b>Poison messages.</b> A crash uses up a delivery of every item in progress. To protect the
 * others, a suspect item is processed while this store instance holds no other item of the queue.
 * An item is suspect if its previous claim was never released, and it has had two deliveries or has
 * only one left. This protection needs a {@link QueueOptions#deliveriesMax} of at least 2.
 *
 * <p><b>Manual clock.</b> A worker keeps its threads in a store with a manual clock. The backoff
 * and the item timeout follow that clock. A call that advances the clock past the timeout first
 * gives a running handler up to 2 seconds of real time.
 *
 * @since 0.5.0
 */
public interface QueueWorker extends AutoCloseable {
  /**
   * Stops claiming items, and waits until the running handlers have returned and their items are
   * completed. After {@link WorkerOptions#drainTimeout}, or if the caller is interrupted, this
   * method interrupts the handlers, waits at most two more seconds, and returns their items without
   * counting those deliveries. Close the worker before closing the store. A call from a handler
   * does not wait. Closing twice does nothing.
   */
  @Override
  void close();
}
