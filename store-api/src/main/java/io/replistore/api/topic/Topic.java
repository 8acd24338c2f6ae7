package io.replistore.api.topic;

import io.replistore.api.Revision;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.List;

/**
 * A publish-subscribe stream of messages, delivered to all subscribers in revision order.
 *
 * <p><b>Delivery.</b> A subscription chooses its start position, so it can also receive messages
 * that were published while its process was not running. It receives every message from there on
 * exactly once. Earlier messages are read from the history of the store, or, if that was compacted,
 * from the messages that the topic retains. If some are in neither, the subscription misses them,
 * and {@link TopicListener#onGap} is called. A subscription only uses the local data of this
 * member, so it needs no leader.
 *
 * <p><b>Retention.</b> Old messages are removed when new ones are published. Each publisher checks
 * for them at least once every 32 of its messages. While the topic has messages from a version
 * before 0.3.0, a check may have to read all keys, and the next one then follows after {@link
 * TopicOptions#messagesMax} / 100 messages, if that is more. A check removes at most 400, or {@code
 * messagesMax} / 50 if that is more. So a topic may retain somewhat more messages than its options
 * specify. Ages are measured as for {@link io.replistore.api.maintenance.AutoCompaction#keepFor}:
 * they survive restarts and do not depend on wall clocks, so no message is removed early. Nothing
 * is removed while there is no attempt to publish. An attempt that a full store rejects still
 * removes expired messages.
 *
 * <p><b>Keys.</b> Each message is a key {@code /coordination/topic/NAME/m/ID}; the create revisions
 * of the keys define the order of the messages. {@code /coordination/topic/NAME/trimmed} contains
 * the revision of the last message that was removed.
 *
 * <p>Thread-safe. A topic object costs nothing to create or to keep.
 *
 * <pre>{@code
 * Topic<String> orders = store.coordination().topic("orders", Codec.utf8());
 * try (TopicSubscription subscription = orders.subscribe(TopicStart.oldest(), listener)) {
 *   orders.publish("order 7");
 * }
 * }</pre>
 *
 * @param <T> the type of the messages
 */
public interface Topic<T> {
  /** The name of the topic. */
  String name();

  /** Publishes one message; see {@link #publishAll}. */
  default Revision publish(T message) {
    return publishAll(List.of(message));
  }

  /**
   * Publishes messages atomically in one revision, so subscribers receive all of them or none.
   * Blocks until the messages are acknowledged, and then for the removal of old ones if that is
   * due; a failed removal does not fail the call.
   *
   * @return their revision
   * @throws InvalidArgumentException if there is no message
   * @throws LimitExceededException if there are more than 100 messages (or fewer, if {@link
   *     io.replistore.api.StoreLimits#txnOpsMax()} is lower), or they are too large; nothing is
   *     published
   * @throws NoSpaceException if the store is full; nothing is published
   * @throws NotPermittedException if the store is read-only
   * @throws UnavailableException if the store could not be reached; nothing was published
   * @throws IndeterminateException if it is not known whether the messages were published; they
   *     were not published more than once
   * @throws StoreClosedException if the store is closed
   */
  Revision publishAll(List<? extends T> messages);

  /**
   * Delivers messages to {@code listener}. Does not block, and needs no quorum. The listener may be
   * called before this returns.
   *
   * @throws StoreClosedException if the store is closed
   */
  TopicSubscription subscribe(TopicStart start, TopicListener<T> listener);
}
