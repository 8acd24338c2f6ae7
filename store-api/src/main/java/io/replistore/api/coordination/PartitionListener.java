package io.replistore.api.coordination;

import io.replistore.api.error.StoreException;
import java.util.concurrent.CompletionStage;

/**
 * Is notified when a participant gains or loses a partition.
 *
 * <ul>
 *   <li>Order: for one partition, each {@link #onAssigned} that returns normally is followed by
 *       exactly one of {@link #onRevoked} and {@link #onLost}, one call at a time. Calls for
 *       different partitions may run concurrently, up to 256 at once.
 *   <li>Thread: one of the store's listener threads. (In an in-memory store with a manual clock:
 *       the thread whose call caused the event.)
 *   <li>Blocking: allowed, but do the partition's work on your own thread, because the next call
 *       waits for this one.
 *   <li>Exceptions: logged. See the methods for their effect.
 * </ul>
 */
public interface PartitionListener {
  /**
   * The participant now owns {@code held}. If this throws, the partition is released and claimed
   * again with backoff. After three failures in a row the partition goes to another participant,
   * and this participant gets no further partitions until a later trial succeeds. The backoff grows
   * to 1 minute. Neither {@link #onRevoked} nor {@link #onLost} follows a call that has thrown.
   */
  void onAssigned(HeldPartition held);

  /**
   * Called when the partition must move to another participant. The partition stays held until the
   * returned stage completes, normally or not, or until the {@linkplain
   * PartitionOptions#handOverTimeout timeout}. If this method throws, the partition is released at
   * once.
   */
  CompletionStage<?> onRevoked(HeldPartition held);

  /**
   * The partition was lost without a hand-over, and another participant may already own it.
   *
   * @param reason {@link LossReason#CLOSED} also if the hand-over timed out before {@link
   *     #onRevoked} could be called
   */
  void onLost(HeldPartition held, LossReason reason);

  /**
   * The participant cannot join, or cannot claim its share. This is also logged, and called once
   * for a series of equal rejections.
   *
   * @param cause such as a {@link io.replistore.api.error.PartitionCountMismatchException}, a full
   *     store or a missing permission. The participant keeps retrying until it is closed
   */
  default void onJoinRejected(StoreException cause) {}
}
