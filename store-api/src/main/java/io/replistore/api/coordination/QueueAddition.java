package io.replistore.api.coordination;

import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import java.util.List;

/**
 * The parts of a transaction that add one item to a queue, so that the item is added if and only if
 * the caller's own writes are applied. An addition reserves nothing, so it may be discarded.
 *
 * <pre>{@code
 * QueueAddition mail = mails.addition("order 7 is paid");
 * boolean done = store.txn()
 *     .when(mail.guard())
 *     .then(Op.put("/orders/7/state", "paid"))
 *     .then(mail.operations())
 *     .commit()
 *     .succeeded();
 * }</pre>
 *
 * <p>Use an addition once, in any namespace of the queue's store. A transaction can add several
 * items, but only one to each queue that has a {@link QueueOptions#sizeMax}; a second one is
 * rejected with {@link io.replistore.api.error.DuplicateKeyException}.
 *
 * @param guard the conditions for the transaction. They are false while this item is in the queue,
 *     and, with a {@code sizeMax}, if the queue may have filled up meanwhile: retry with a new
 *     addition
 * @param operations the operations that add the item
 */
public record QueueAddition(List<Compare> guard, List<Op> operations) {
  /** Copies the lists. */
  public QueueAddition {
    guard = List.copyOf(guard);
    operations = List.copyOf(operations);
  }
}
