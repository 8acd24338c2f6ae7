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
 * <p><b>Threads.</b> An idle worker has one thread. Further ones start when items arrive, and exit
 * after 10 seconds without work.
 *
 * <p><b>Interrupts.</b> A handler is interrupted at its {@linkplain WorkerOptions#itemTimeout
 * timeout}, when its claim is lost, and when {@link #close} stops waiting. That delivery has failed
 * even if the handler then returns, unless it has completed the claim itself. A handler that is
 * still running 5 seconds later is abandoned: its item is released, and another thread takes its
 * place. There are at most twice as many threads as the concurrency; health shows if that is too
 * few.
 *
 * <p><b>Failures.</b> A failed delivery counts toward {@link QueueOptions#deliveriesMax}, unless
 * the worker <em>forgives</em> it. {@link Claim#deliveries} counts both kinds. Nothing is forgiven
 * with a limit of 1, or if the handler has released or closed the claim itself. If the handler
 * fails for three different items in a row, the store's health shows that until one succeeds.
 *
 * <p>A {@link io.replistore.api.error.QueueFullException} of a queue without {@code sizeMax} is
 * always an outage, and is forgiven even while other items succeed.
 *
 * <p>The option {@link WorkerOptions#outage(java.util.function.Predicate) outage} says what any
 * other exception means:
 *
 * <ul>
 *   <li>An exception that it does not match belongs to its item, and slows no other item. After
 *       three such items in a row, the worker leaves the last delivery of an item that it has just
 *       failed to another worker, if there is one.
 *   <li>After three outages without a success, the worker <em>probes</em>: it leaves its share to
 *       the other workers, and tries one item at a time, up to 10 seconds apart, until one
 *       succeeds.
 *   <li>An outage is forgiven, unless the item was forgiven before, and another item has started
 *       and succeeded on this worker since the item's previous failure.
 * </ul>
 *
 * <p>Without that option, the worker probes once three different items have failed in a row:
 *
 * <ul>
 *   <li>Retries are up to 10 seconds apart, and go to the items with the fewest deliveries.
 *   <li>All threads keep taking new items, which have never used up a delivery. Once three of those
 *       have failed here too, the worker leaves them to another worker or consumer. Without one, it
 *       starts the next new item when the previous one has ended, or has run for as long as the
 *       last failure took.
 *   <li>A failure is forgiven while another worker or consumer takes items. Otherwise the items may
 *       be bad after all.
 *   <li>A worker that has just failed an item leaves the item's last delivery to another worker for
 *       a minute, if there is one.
 * </ul>
 *
 * <p>So without that option, each waiting item uses up one delivery when all workers fail, and a
 * hundred bad items delay the retry of a good one by minutes.
 *
 * <p>After a failed retry, a thread takes the item with the fewest deliveries, within the same
 * priority, so that retries cannot take all threads.
 *
 * <p>A worker that finds no item to probe for a minute takes its share again, until its next
 * failure.
 *
 * <p><b>Poison messages.</b> A crash uses up a delivery of every item in progress. To protect the
 * others, a suspect item is processed while this store instance holds no other item of the queue.
 * An item is suspect if its previous claim was never released, and it has had two deliveries or has
 * only one left. This protection needs a {@link QueueOptions#deliveriesMax} of at least 2.
 *
 * <p><b>Manual clock.</b> A worker keeps its threads in a store with a manual clock. The backoff
 * and the item timeout follow that clock. A call that advances the clock past the timeout first
 * gives a running handler up to 2 seconds of real time.
 */
public interface QueueWorker extends AutoCloseable {
  /**
   * Stops claiming items, and waits until the running handlers have returned and their items are
   * completed. After {@link WorkerOptions#drainTimeout}, or if the caller is interrupted, this
   * method interrupts the handlers, waits at most two more seconds, and forgives those deliveries,
   * unless the limit is 1: those items become dead letters. A call from a handler does not wait.
   * Closing twice does nothing.
   */
  @Override
  void close();
}
