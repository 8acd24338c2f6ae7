package io.replistore.api.coordination;

/**
 * Passes the items of a queue to a {@link QueueHandler}, on daemon threads of its own.
 *
 * <pre>{@code
 * QueueWorker worker = queue.worker(claim -> send(claim.utf8()), o -> o.concurrency(8));
 * }</pre>
 *
 * <p><b>Lifetime.</b> It retries every failure until it is closed, its store is closed, or the
 * {@link Session} from which the queue was obtained ends; the default session is replaced. The
 * store's health shows while its requests are rejected. As a bean under the Spring starter, it
 * starts with the application context or before a bean that depends on it, and stops with the
 * context.
 *
 * <p><b>Interrupts.</b> A handler is interrupted at its {@linkplain WorkerOptions#itemTimeout
 * timeout}, when its claim is lost, and when {@link #close} stops waiting. That delivery has failed
 * even if the handler then returns, unless it has completed the claim itself. A handler that is
 * still running 5 seconds later is abandoned: its item is released, and another thread takes its
 * place. There are at most twice as many threads as the concurrency; health shows if that is too
 * few.
 *
 * <p><b>Failures.</b> If the handler fails for three different items in a row, the store's health
 * shows that, and the worker probes with one item at a time until one succeeds. A failed probe
 * counts as a delivery only if no other worker works. A worker that has just failed an item leaves
 * its last delivery to another worker for a minute, if there is one.
 *
 * <p><b>Crashes.</b> An item whose claims end without a release may be what kills the process. From
 * its third delivery, and in its last one, it is processed while this store instance holds no other
 * item of the queue.
 *
 * @since 0.5.0
 */
public interface QueueWorker extends AutoCloseable {
  /**
   * Stops claiming items, and waits until the running handlers have returned and their items are
   * completed. After {@link WorkerOptions#drainTimeout}, or if the caller is interrupted, it
   * interrupts them, waits at most two more seconds, and returns their items without counting those
   * deliveries. Call it before closing the store. A call from a handler does not wait. Closing
   * twice does nothing.
   */
  @Override
  void close();
}
