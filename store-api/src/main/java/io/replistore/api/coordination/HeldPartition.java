package io.replistore.api.coordination;

/**
 * The ownership of one partition, until it is handed over or lost. The partition stays held during
 * the hand-over, so that a last checkpoint succeeds. {@link #onLost} also reports a hand-over that
 * has timed out.
 *
 * <pre>{@code
 * store.txn().when(held.guard()).then(Op.put("/offsets/" + held.number(), offset)).commit();
 * }</pre>
 */
public interface HeldPartition extends Fenced {
  /** The name of the group. */
  String name();

  /** The number of the partition, from 0. */
  int number();
}
