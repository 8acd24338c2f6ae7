package io.replistore.api.coordination;

import io.replistore.api.error.StoreException;

/**
 * Is notified when a candidate gains or loses the leadership.
 *
 * <ul>
 *   <li>Notifications: each {@link #onElected} is followed by exactly one {@link #onRevoked} before
 *       the next {@code onElected}. {@code Leadership.isHeld} already returns false when {@code
 *       onRevoked} is called. In a {@linkplain ElectionOptions#handOverTimeout hand-over}, the
 *       guard holds and the next leader waits until {@code onRevoked} has returned.
 *   <li>Order: one call at a time, in the order of the events. {@code onRevoked} can only be called
 *       after {@code onElected} has returned, so do the leader's work on your own thread.
 *   <li>Thread: one of the store's listener threads, not always the same one. (In an in-memory
 *       store with a manual clock: the thread whose call caused the event, before that call
 *       returns.)
 *   <li>Blocking: allowed, and so are calling the store and closing the candidacy. A blocked call
 *       delays the next call of this listener, and the candidate only campaigns again after {@code
 *       onRevoked} has returned.
 *   <li>Exceptions: logged. If {@code onElected} throws, {@code onRevoked} follows, and the next
 *       candidate takes over, as when the handler of a {@link LeaderWorker} fails.
 *   <li>Last call: if {@code onElected} was called last when the {@link Candidacy} is closed or the
 *       session ends, {@code onRevoked} is called once more; otherwise no further call is made. The
 *       future of {@link Candidacy#withdraw} completes after that.
 * </ul>
 *
 * <pre>{@code
 * election.join("node-a", new CandidateListener() {
 *   public void onElected(Leadership leadership) { scheduler.start(leadership); }
 *   public void onRevoked(LossReason reason) { scheduler.stop(); }
 * });
 * }</pre>
 */
public interface CandidateListener {
  /** Called when the candidate has become the leader. */
  void onElected(Leadership leadership);

  /**
   * Called when the candidate is no longer the leader, or is handing over. Return when the leader's
   * work has stopped.
   *
   * @param reason the cause; {@link LossReason#CLOSED} if it resigned, or its candidacy was closed
   */
  void onRevoked(LossReason reason);

  /**
   * The store has rejected the candidate, so it is not in the election. The rejection is also
   * logged. This is called once for a series of equal rejections, and not while the store is merely
   * unreachable.
   *
   * @param cause such as a {@link io.replistore.api.error.NoSpaceException} or a missing
   *     permission. The candidate keeps retrying until it is closed, unless the store has failed
   */
  default void onJoinRejected(StoreException cause) {}
}
