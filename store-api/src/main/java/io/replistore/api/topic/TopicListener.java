package io.replistore.api.topic;

import io.replistore.api.Revision;
import io.replistore.api.error.UndecodableException;
import org.jspecify.annotations.Nullable;

/**
 * Receives the messages of one subscription.
 *
 * <ul>
 *   <li>Thread: one of the store's listener threads, not always the same one; one call at a time.
 *   <li>Order: by revision, and within a revision in publication order. No message is delivered
 *       twice, and none is lost unless {@link #onGap} reports it.
 *   <li>Blocking: allowed, and so is calling the store. A blocked call delays this subscription,
 *       but no publisher and no other listener.
 *   <li>Exceptions: an exception ends the subscription. Unless {@link #onClosed} is overridden and
 *       returns normally, that raises {@link io.replistore.api.cluster.Alarm#RECIPE_BLOCKED} until
 *       the application closes the subscription or subscribes again.
 *   <li>Last call: {@link #onClosed}, exactly once.
 * </ul>
 *
 * <p>In an in-memory store with a manual clock, the listener runs on the publishing thread, before
 * its call returns.
 *
 * @param <T> the type of the messages
 */
public interface TopicListener<T> {
  /** Called with the next batch of messages. */
  void onMessages(TopicBatch<T> batch);

  /** Called when messages were missed. The next call continues after the gap. */
  void onGap(TopicGap gap);

  /**
   * Called for a message that cannot be decoded and is skipped, before the other messages of the
   * same revision are delivered. By default it reports the message to {@link #onGap}. Throw {@code
   * failure} to end the subscription instead.
   */
  default void onUndecodable(UndecodableException failure, Revision revision) {
    onGap(new TopicGap(revision, revision));
  }

  /**
   * Called when the subscription has ended. Does nothing by default.
   *
   * @param cause null if the subscription or the store was closed; otherwise the reason
   */
  default void onClosed(@Nullable Throwable cause) {}
}
