package io.replistore.api.coordination;

import io.replistore.api.error.InvalidArgumentException;

/**
 * Options for adding items to a queue.
 *
 * <pre>{@code
 * store.coordination().queue("mails", o -> o.sizeMax(1_000));
 * }</pre>
 *
 * @param sizeMax the maximum number of items in the queue, including claimed ones; positive, or
 *     {@link #UNLIMITED}. Adding an item with a limit first reads the number of items, and the
 *     limit is enforced exactly even if several members add items at the same time. Only producers
 *     that set it check it: a producer without a limit is never rejected
 */
public record QueueOptions(long sizeMax) {
  /** No limit. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** No limit on the number of items. */
  public static final QueueOptions DEFAULT = new QueueOptions(UNLIMITED);

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code sizeMax} is not positive
   */
  public QueueOptions {
    if (sizeMax < 1) {
      throw new InvalidArgumentException("sizeMax", Long.toString(sizeMax), "must be at least 1");
    }
  }

  /**
   * Allows at most {@code items} items in the queue.
   *
   * @throws InvalidArgumentException if {@code items} is not positive
   */
  public QueueOptions sizeMax(long items) {
    return new QueueOptions(items);
  }
}
