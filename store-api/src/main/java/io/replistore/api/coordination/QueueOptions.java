package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;

/**
 * Options for the producers and consumers of a queue.
 *
 * <pre>{@code
 * store.coordination().queue("mails", o -> o.sizeMax(1_000).deliveriesMax(5));
 * }</pre>
 *
 * @param sizeMax the maximum number of items in the queue, including claimed ones; positive, or
 *     {@link #UNLIMITED}. The limit is enforced exactly even if several members add items at the
 *     same time. A process counts the items again only when the slots that were free have been
 *     used. The limit is not stored, so it does not bind a producer without one. For that producer,
 *     the queue is full while the store is at 75 % of its quota and the queue's items use 25 % of
 *     the quota
 * @param deliveriesMax how often an item is {@linkplain Claim#deliveries delivered} at most, apart
 *     from the deliveries that a {@link QueueWorker} forgives, which it never does with a limit of
 *     1; positive, or {@link #UNLIMITED}. If the last delivery ends without a completion, the item
 *     moves to the {@linkplain ItemQueue#deadLetters dead-letter queue}: with the release, or after
 *     a crash when the next consumer reaches it. The limit is not stored, so set it on every
 *     consumer
 */
public record QueueOptions(long sizeMax, long deliveriesMax) {
  /** No limit. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** No limits. */
  public static final QueueOptions DEFAULT = new QueueOptions(UNLIMITED, UNLIMITED);

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if a limit is not positive
   */
  public QueueOptions {
    if (sizeMax < 1) {
      throw new InvalidArgumentException("sizeMax", Long.toString(sizeMax), "must be at least 1");
    }
    if (deliveriesMax < 1) {
      throw new InvalidArgumentException(
          "deliveriesMax", Long.toString(deliveriesMax), "must be at least 1");
    }
  }

  /**
   * Allows at most {@code items} items in the queue.
   *
   * @throws InvalidArgumentException if {@code items} is not positive
   */
  public QueueOptions sizeMax(long items) {
    return new QueueOptions(items, deliveriesMax);
  }

  /**
   * Moves an item to the dead-letter queue after {@code deliveries} deliveries without a
   * completion.
   *
   * @throws InvalidArgumentException if {@code deliveries} is not positive
   */
  public QueueOptions deliveriesMax(long deliveries) {
    return new QueueOptions(sizeMax, deliveries);
  }
}
