package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.QueueFullException;

/**
 * A FIFO queue: items are taken in the order in which they were added. {@link ItemQueue} documents
 * what all queues have in common.
 *
 * <p><b>Keys.</b> {@code /coordination/queue/NAME/item/ID} and {@code .../value/ID} for each item,
 * where ID is unique for the item; and {@code .../claim/ID} while it is claimed, attached to the
 * lease of the consumer's session. The value of the {@code item} key holds the delivery count and
 * the end of a delay. The dead-letter queue has the same keys under {@code .../undeliverable/}.
 *
 * <pre>{@code
 * SharedQueue mails = store.coordination().queue("mails");
 * mails.add("to: all");
 * try (QueueConsumer consumer = mails.consumer()) {
 *   Optional<Claim> next = consumer.take(Duration.ofSeconds(30));
 *   next.ifPresent(claim -> {
 *     send(claim.utf8());
 *     claim.complete();
 *   });
 * }
 * }</pre>
 */
public interface SharedQueue extends ItemQueue {
  /**
   * Adds an item at the end of the queue.
   *
   * @return the revision in which the item was added, which decides its place in the queue
   */
  Revision add(Bytes value);

  /** As {@link #add(Bytes)}, for the UTF-8 encoding of {@code value}. */
  default Revision add(String value) {
    return add(Bytes.utf8(value));
  }

  /**
   * Prepares {@link #add(Bytes)} for a transaction of the caller. With a {@link
   * QueueOptions#sizeMax}, this reads from the store. Without one, it does so only in a store at 75
   * % of its quota, and a client may wait up to 100 ms to learn that figure.
   *
   * @throws QueueFullException if the queue is full
   */
  QueueAddition addition(Bytes value);

  /** As {@link #addition(Bytes)}, for the UTF-8 encoding of {@code value}. */
  default QueueAddition addition(String value) {
    return addition(Bytes.utf8(value));
  }
}
