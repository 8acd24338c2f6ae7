package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.QueueFullException;
import java.time.Duration;

/**
 * A queue whose items become available when they are due, in the order of their due times. {@link
 * ItemQueue} documents what all queues have in common.
 *
 * <p><b>Clock skew.</b> The producer stores the due time by its own wall clock, and the consumer
 * compares it with its own wall clock. So items become available earlier or later by the skew
 * between the two clocks. Synchronize the clocks of all members: a consumer whose clock is far
 * ahead takes all items immediately. Clocks do not affect which consumer gets an item, so skew
 * never causes an item to be completed twice. In an in-memory store with a manual clock, that clock
 * is used for both.
 *
 * <p><b>Keys.</b> The same as for {@link SharedQueue}, but under {@code
 * /coordination/delay-queue/NAME/}, and each item ID begins with the due time: the milliseconds
 * since 1970 as 16 hexadecimal digits, and a hyphen. An {@code item} key with an ID of another form
 * is not treated as an item.
 *
 * <pre>{@code
 * SharedDelayQueue reminders = store.coordination().delayQueue("reminders");
 * reminders.add("feed the cat", Duration.ofHours(8));
 * }</pre>
 */
public interface SharedDelayQueue extends ItemQueue {
  /** The maximum delay. */
  Duration DELAY_MAX = Duration.ofDays(3650);

  /**
   * Adds an item that becomes available after {@code delay}.
   *
   * @param delay at least zero, at most {@link #DELAY_MAX}; it is rounded up to milliseconds
   * @return the revision in which the item was added
   * @throws InvalidDurationException if {@code delay} is negative or too long
   */
  Revision add(Bytes value, Duration delay);

  /** As {@link #add(Bytes, Duration)}, for the UTF-8 encoding of {@code value}. */
  default Revision add(String value, Duration delay) {
    return add(Bytes.utf8(value), delay);
  }

  /**
   * Prepares {@link #add(Bytes, Duration)} for a transaction of the caller. With a {@link
   * QueueOptions#sizeMax}, this reads from the store. Without one, it does so only in a store at 75
   * % of its quota, and a client may wait up to 100 ms to learn that figure. The delay counts from
   * this call.
   *
   * @throws QueueFullException if the queue is full
   */
  QueueAddition addition(Bytes value, Duration delay);

  /** As {@link #addition(Bytes, Duration)}, for the UTF-8 encoding of {@code value}. */
  default QueueAddition addition(String value, Duration delay) {
    return addition(Bytes.utf8(value), delay);
  }
}
