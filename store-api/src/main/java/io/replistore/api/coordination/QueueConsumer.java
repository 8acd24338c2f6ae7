package io.replistore.api.coordination;

import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.Optional;

/**
 * Claims items of a queue. The consumer watches the queue from its first use until it is closed and
 * none of its claims is held, so waiting calls need not poll. Thread-safe; each thread receives
 * different items.
 *
 * <p><b>Errors.</b> Calls need a leader to read and to claim, but not while they wait. All of them
 * can throw
 *
 * <ul>
 *   <li>{@link UnavailableException} if no item was claimed, because the store could not be reached
 *       or the thread was interrupted (the interrupt flag stays set). If the request was already in
 *       flight, it is undone: the item is back in the queue as soon as the store can be reached;
 *   <li>{@link SessionLostException} if the session has ended;
 *   <li>{@link OverloadedException} if the session already has 10,000 claims, locks and similar
 *       resources;
 *   <li>{@link StoreClosedException} if the store is closed, and {@link NotPermittedException} on a
 *       read-only view;
 *   <li>{@link IllegalStateException} after {@link #close}.
 * </ul>
 *
 * <p><b>A full store.</b> Consumers can drain a queue that has filled the store: claims and
 * sessions may exceed the quota, and waiting consumers are no longer served in order. The default
 * compaction rule then frees the space. With another rule, claims are rejected with {@link
 * NoSpaceException} once the history has grown to four times the quota.
 *
 * <p>{@link ItemQueue#worker} runs the loop that most applications need around a consumer.
 */
public interface QueueConsumer extends AutoCloseable {
  /**
   * Claims the first available item, and waits for one if there is none.
   *
   * <p>With {@link QueueOptions#deliveriesMax}, this method keeps an item that may kill the process
   * apart from others, as a {@link QueueWorker} does. That delays the call by up to 10 seconds per
   * such item, but never beyond {@code timeout}, and not at all if this thread took a claim that is
   * still held.
   *
   * @param timeout zero tries once, as {@link #poll} does; there is no upper limit
   * @return empty if no item became available within {@code timeout}, or if there are so many items
   *     that finding the first one takes longer; the next call then continues the search
   * @throws InvalidDurationException if {@code timeout} is negative
   */
  Optional<Claim> take(Duration timeout);

  /**
   * Claims the first available item; empty if there is none. All items that were added before the
   * call are taken into account.
   */
  Optional<Claim> poll();

  /**
   * The first available item, without claiming it; another consumer may claim it at any time. If
   * the item has used up its deliveries, the next claim moves it to the dead-letter queue.
   */
  Optional<QueueItem> peek();

  /**
   * Ends the consumer; waiting calls throw {@link IllegalStateException}. Its claims stay held
   * until they are completed or released, or until their session ends. Closing twice does nothing.
   */
  @Override
  void close();
}
