package io.replistore.api.coordination;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.function.UnaryOperator;

/**
 * The common interface of all queues: any member can add items, and each item is completed by one
 * consumer.
 *
 * <p><b>Delivery.</b> A consumer first claims an item ({@link Claim}), and removes it by completing
 * the claim. While the claim is held, no other consumer receives the item. If the consumer releases
 * the claim, or its session ends because its process died or was paused or partitioned for too
 * long, the item returns to its former position in the queue. So each item is completed once, but
 * may be delivered more than once. Therefore do the work in the same transaction as the completion,
 * or make it idempotent.
 *
 * <p><b>Order.</b> A consumer receives the first unclaimed item, as far as its member knows at that
 * moment. So a single consumer receives the items strictly in order, except for items that return
 * to the queue. Parallel consumers may finish items out of order, and may also start neighbouring
 * items out of order. Workers on several instances divide the items by a hash, among the first 64
 * of the highest priority. A client that has crashed keeps its share until its session expires. An
 * instance that loses two races for an item in a row prefers its own share for 2 seconds, even over
 * higher priorities.
 *
 * <p><b>Cost.</b> Adding, claiming and completing an item take one write each. A consumer that has
 * to wait joins a FIFO list of waiting consumers, which takes one write as well. Only the first of
 * them tries to claim a new item; if it has not done so after 100 ms, the other consumers try too.
 * A worker joins that list only once. If the instance to which an item is assigned is busy, an idle
 * instance claims the item after 0.5 to 2 seconds. The consumers of a process share an in-memory
 * copy of the head of the queue, without the values: about 450 bytes per item, by default in at
 * most 1/16 of the heap.
 *
 * <p><b>At most once.</b> {@code add} adds at most one item. If the response is lost, {@code add}
 * looks for the item in the store. It throws {@link IndeterminateException} only if the item is not
 * there: it may already have been completed, may still be added, or may never be.
 *
 * <p><b>Threads.</b> Thread-safe. Calls block for at most the store's request timeout, except that
 * in a store at 75 % of its quota, an occasional {@code add} first measures the queue, and that a
 * client may wait up to 100 ms to learn that figure. They throw {@link UnavailableException} if the
 * store could not be reached and nothing has changed, {@link StoreClosedException} if it is closed,
 * and {@link NotPermittedException} if they would write through a read-only view. {@code add} also
 * throws {@link io.replistore.api.error.LimitExceededException} if the value is too long, and
 * {@link io.replistore.api.error.QueueFullException} if the queue is {@linkplain
 * QueueOptions#sizeMax full}.
 */
public interface ItemQueue {
  /** The name of the queue. */
  String name();

  /** The number of items that are not completed yet, including claimed and delayed ones. */
  long size();

  /**
   * Creates a consumer, which the caller must close. The consumer costs nothing until its first
   * use, and claims items with the session from which this queue was obtained; for a queue from
   * {@link Coordination} that is the default session.
   */
  QueueConsumer consumer();

  /** Starts a worker with the default options. */
  default QueueWorker worker(QueueHandler handler) {
    return worker(handler, options -> options);
  }

  /**
   * Starts a worker. Does not wait for the store. The worker uses the same session as a {@link
   * #consumer}, and completes one item and claims the next in one write.
   */
  QueueWorker worker(QueueHandler handler, UnaryOperator<WorkerOptions> options);

  /**
   * The dead-letter queue: the items that used up {@link QueueOptions#deliveriesMax}, in the order
   * in which they did. An item moves there atomically, also in a full store, and stays until a
   * consumer of that queue completes it.
   *
   * <p>The dead-letter queue is a FIFO queue without limits that has the name and the session of
   * this queue. Its items do not count towards this queue's size. They keep their value, but get a
   * new {@link Claim#added} revision and delivery count. {@link Claim#deadLetter} has the reason,
   * and {@link Claim#redrive} returns one to this queue.
   */
  SharedQueue deadLetters();
}
