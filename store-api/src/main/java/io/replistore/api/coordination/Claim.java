package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A queue item that a consumer is working on. Until the claim is completed or released, no other
 * consumer receives the item. The claim is held with the session of the consumer (see {@link
 * Fenced}): if the session ends, the item becomes available to other consumers, and {@link
 * #complete} is rejected.
 *
 * <p>If the work for an item consists of writes to the store, make them in the transaction that
 * completes the item. They are then applied exactly once:
 *
 * <pre>{@code
 * boolean done = store.txn()
 *     .when(claim.guard())
 *     .then(Op.put("/orders/7/state", "paid"))
 *     .then(claim.completion())
 *     .commit()
 *     .succeeded(); // false: the claim was lost, and another consumer may have the item
 * }</pre>
 *
 * <p>Closing a claim without calling {@link #complete} makes the item available again. So with
 * try-with-resources, an exception returns the item to the queue, where it is the next one to be
 * delivered. So that failing items do not occupy all consumers, use {@link #release(Duration)} and
 * {@link QueueOptions#deliveriesMax}. Thread-safe.
 */
public interface Claim extends Fenced, AutoCloseable {
  /** The value of the item. */
  Bytes value();

  /** The value of the item, decoded as UTF-8. */
  default String utf8() {
    return value().utf8();
  }

  /** The revision at which the item was added to the queue. */
  Revision added();

  /**
   * How often the item has been claimed, including this claim; 1 for its first delivery. The count
   * is written with the claim, so it includes consumers that crashed, and claims that were undone
   * because their response was lost. It also includes the deliveries that a {@link QueueWorker} has
   * forgiven, so it rises with every delivery, and can exceed {@link QueueOptions#deliveriesMax}. A
   * claim by 0.5.0 or 0.6.0 drops the forgiven ones. Claims by versions before 0.4.0 are not
   * counted.
   */
  long deliveries();

  /**
   * Why the item is a dead letter. Empty for other items, and for a dead letter that 0.4.0 has
   * moved or claimed, or whose value left no space in the request.
   */
  Optional<DeadLetter> deadLetter();

  /**
   * Moves a dead letter back to its queue, in one transaction, which completes this claim. The item
   * starts again without deliveries: at the end of a FIFO queue, with its former priority (0 if
   * {@link #deadLetter} is empty), or due now. A second call does nothing. A redrive also works in
   * a full store, except on etcd.
   *
   * @throws QueueFullException if the queue has {@link QueueOptions#sizeMax} items; the claim is
   *     still held
   * @throws HoldLostException if the claim is no longer held; nothing has changed
   * @throws UnavailableException if the store could not be reached; nothing has changed
   * @throws IndeterminateException if it is not known in which of the two queues the item is; a
   *     retry is safe
   * @throws IllegalStateException if the claim is not from {@link ItemQueue#deadLetters}, or {@link
   *     #complete} may have removed the item
   */
  void redrive();

  /**
   * Removes the item permanently. If the response is lost, the outcome is looked up in the history
   * of the store. Completing a claim twice does nothing.
   *
   * <p>If this call fails while the claim is held, repeat the call, or {@link #close} the claim,
   * which returns the item to the queue. A thread that is already interrupted waits at most two
   * seconds, and keeps its interrupt flag.
   *
   * @throws HoldLostException if the claim is no longer held; nothing has changed
   * @throws UnavailableException if the store could not be reached; the item was not removed
   * @throws IndeterminateException if it is not known whether the item was removed; a retry
   *     determines this, as long as the history is not compacted
   * @throws StoreClosedException if the store is closed
   */
  void complete();

  /**
   * The operations that remove the item (three deletes), to be used in a transaction that has
   * {@link #guard} as a condition. Like the guard, they work in every namespace of the store.
   */
  List<Op> completion();

  /**
   * Returns the item to its former position in the queue. {@link #isHeld} is false as soon as this
   * is called. Blocks for one write, at most for two seconds, and never throws: if the store cannot
   * be reached, the release is retried in the background until it succeeds or the session ends,
   * which also releases the item. Does nothing if the claim was completed, closed or lost.
   *
   * <p>If this was the last delivery that {@link QueueOptions#deliveriesMax} allows, the item moves
   * to the {@linkplain ItemQueue#deadLetters dead-letter queue} instead.
   */
  void release();

  /**
   * As {@link #release()}, but consumers skip the item until {@code delay} has passed. The item
   * then has its former position again, and counts towards the size of the queue meanwhile. After
   * the last allowed delivery, the item becomes a dead letter without a delay.
   *
   * <p>The delay is measured with wall clocks, as in a {@link SharedDelayQueue}. The delay is lost
   * if the session ends before the release reaches the store.
   *
   * @param delay at least zero, at most {@link SharedDelayQueue#DELAY_MAX}; it is rounded up to
   *     milliseconds
   * @throws InvalidDurationException if {@code delay} is negative or too long; the claim is still
   *     held
   */
  void release(Duration delay);

  /**
   * As {@link #release(Duration)}. If the item becomes a dead letter, it keeps {@code error} as its
   * {@link DeadLetter#error}.
   */
  void release(Duration delay, String error);

  /** The same as {@link #release()}, also after {@link #complete} has failed. */
  @Override
  default void close() {
    release();
  }
}
