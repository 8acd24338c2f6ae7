package io.replistore.api.coordination;

import io.replistore.api.error.StoreException;

/**
 * Is called when one candidate becomes the leader, and when it is no longer the leader.
 *
 * <ul>
 *   <li>What is reported: each {@link #onElected} is followed by exactly one {@link #onRevoked}
 *       before the next {@code onElected}. {@code Leadership.isHeld} already returns false when
 *       {@code onRevoked} is called.
 *   <li>Order: one call at a time, in the order of the events. {@code onRevoked} can only be called
 *       after {@code onElected} has returned, so do the work of the leader on a thread of your own.
 *   <li>Thread: one that the store has for listeners, not always the same. (In memory with a manual
 *       clock: the thread whose call caused the event, before that call returns.)
 *   <li>Blocking: allowed, and so are calling the store and closing the candidacy. It delays the
 *       next call of this listener, and the candidate only stands again when {@code onRevoked} has
 *       returned.
 *   <li>An exception is logged and changes nothing.
 *   <li>Last call: if {@code onElected} was called last when the {@link Candidacy} is closed or the
 *       session ends, {@code onRevoked} is called once more; otherwise no further call is made.
 *       {@link Candidacy#withdraw} tells when that is over.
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
  /** The candidate has become the leader. */
  void onElected(Leadership leadership);

  /**
   * The candidate is no longer the leader.
   *
   * @param reason why; {@link LossReason#CLOSED} if it resigned, or its candidacy was closed
   */
  void onRevoked(LossReason reason);

  /**
   * The store has rejected the candidate, so it is not in the election. The rejection is also
   * logged. This is called once for a series of equal rejections, and not while the store is merely
   * unreachable.
   *
   * @param cause an {@link io.replistore.api.error.UnavailableException}, such as {@link
   *     io.replistore.api.error.NoSpaceException}, if the candidate keeps retrying and joins as
   *     soon as it can; any other exception, such as for a value that is too large, ends the
   *     candidacy
   */
  default void onJoinRejected(StoreException cause) {}
}
