package io.replistore.api.topic;

import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;

/**
 * A subscription to a topic, active until it is closed or ends by itself. A subscription is not
 * garbage collected while it is open: end it with {@link #close}, or by closing the store.
 */
public interface TopicSubscription extends Subscription {
  /**
   * The start revision for a new subscription that resumes after the last batch that the listener
   * has handled. The store does not persist this offset: to resume after a restart, save it
   * together with the effects of the messages.
   */
  Revision resumeFrom();

  /**
   * Ends the subscription. Undelivered messages are dropped, and {@link TopicListener#onClosed} is
   * the last call. Does not wait for a running call. Closing twice does nothing.
   */
  @Override
  void close();
}
