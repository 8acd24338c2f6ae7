package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.QueueFullException;

/**
 * A queue whose items are taken in priority order, the lowest number first, and in FIFO order
 * within a priority. {@link ItemQueue} documents what all queues have in common.
 *
 * <p><b>Keys.</b> The same as for {@link SharedQueue}, but under {@code
 * /coordination/priority-queue/NAME/}, and each item ID begins with the priority: 8 hexadecimal
 * digits, which are 80000000 for priority 0, and a hyphen. An {@code item} key with an ID of
 * another form is not treated as an item.
 *
 * <pre>{@code
 * SharedPriorityQueue jobs = store.coordination().priorityQueue("jobs");
 * jobs.add("clean up", 9);
 * jobs.add("call back", 1); // is taken first
 * }</pre>
 */
public interface SharedPriorityQueue extends ItemQueue {
  /**
   * Adds an item.
   *
   * @param priority any number; items with lower numbers are taken first
   * @return the revision in which the item was added, which decides its place among items with the
   *     same priority
   */
  Revision add(Bytes value, int priority);

  /** As {@link #add(Bytes, int)}, for the UTF-8 encoding of {@code value}. */
  default Revision add(String value, int priority) {
    return add(Bytes.utf8(value), priority);
  }

  /**
   * Prepares {@link #add(Bytes, int)} for a transaction of the caller. With a {@link
   * QueueOptions#sizeMax}, this reads from the store. Without one, it does so only in a store at 75
   * % of its quota, and a client may wait up to 100 ms to learn that figure.
   *
   * @throws QueueFullException if the queue is full
   */
  QueueAddition addition(Bytes value, int priority);

  /** As {@link #addition(Bytes, int)}, for the UTF-8 encoding of {@code value}. */
  default QueueAddition addition(String value, int priority) {
    return addition(Bytes.utf8(value), priority);
  }
}
