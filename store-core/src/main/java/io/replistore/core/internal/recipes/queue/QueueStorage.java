package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.EventWait;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.session.RecipeName;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys and options of one queue, and the reads that its parts share.
 *
 * @param parent the queue whose dead letters these are; null for any other queue
 */
public record QueueStorage(
    SessionSource sessions,
    ItemOrder order,
    String name,
    QueueOptions options,
    QueueKeys keys,
    int knownItemsMax,
    @Nullable QueueStorage parent) {
  /** This member has usually applied the history already, so only watch delivery takes time. */
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(5);

  /** The heap size of an item in the consumers' index, plus its share of the delayed items. */
  private static final int ITEM_BYTES = 600;

  public QueueStorage(SessionSource sessions, ItemOrder order, String name, QueueOptions options) {
    this(sessions, order, name, options, order.keys(name), indexCapacity(sessions), null);
  }

  private static int indexCapacity(SessionSource sessions) {
    long bytes = sessions.context().memory().queueIndexBytes();
    return (int) Math.min(Integer.MAX_VALUE, bytes / ITEM_BYTES);
  }

  /** The dead-letter queue. It has no limits, so that it always accepts an item and keeps it. */
  QueueStorage deadLetters() {
    int capacity = knownItemsMax / 3 + 1; // the index also holds their errors
    return new QueueStorage(
        sessions, ItemOrder.FIFO, name, QueueOptions.DEFAULT, keys.deadLetters(), capacity, this);
  }

  /** The queue whose dead letters these are. */
  QueueStorage origin() {
    if (parent == null) {
      throw new IllegalStateException(
          "cannot redrive an item that is no dead letter; claim it from deadLetters()");
    }
    return parent;
  }

  /** The name of this member or client. */
  String instance() {
    return store().cluster().self().name();
  }

  /** The operations that move a claimed item to the dead-letter queue. */
  List<Op> deadLettering(String id, Bytes value, Bytes state) {
    List<Op> ops = new ArrayList<>(keys.completion(id));
    ops.add(Op.nested(keys.cleanUp(id)));
    ops.add(Op.put(keys.deadLetters().item(deadLetterId(id)), state));
    ops.add(Op.put(keys.deadLetters().value(deadLetterId(id)), value));
    return ops;
  }

  private String deadLetterId(String id) {
    return id.substring(order.prefix(id).length());
  }

  /**
   * The wall-clock time after {@code delay}, rounded up.
   *
   * @throws InvalidDurationException if {@code delay} is negative or too long
   */
  long dueMillis(Duration delay) {
    if (delay.isNegative() || delay.compareTo(SharedDelayQueue.DELAY_MAX) > 0) {
      throw new InvalidDurationException("delay", delay, SharedDelayQueue.DELAY_MAX);
    }
    return ticker().epochMillis() + delay.plusNanos(999_999).toMillis();
  }

  RecipeStore store() {
    return sessions.store();
  }

  /**
   * Equal for all instances of one queue. It is no record, because the JDK retains a class of the
   * last record that it hashed.
   */
  Map.Entry<RecipeStore, Bytes> identity() {
    return Map.entry(store(), keys.keys().directory());
  }

  Ticker ticker() {
    return sessions.context().ticker();
  }

  /** The timeouts for the requests of a call that starts now and has no timeout of its own. */
  RequestTimeouts timeoutsOfCall() {
    return RequestTimeouts.sharing(sessions.context().requestTimeout(), ticker(), store());
  }

  /** The name for log lines and threads. */
  String printableName() {
    return MessageText.line(name);
  }

  /** Such as {@code delay queue "mails"}. */
  String recipe() {
    return RecipeName.of(keys.items().start());
  }

  QueueIndex newIndex(boolean looksPastRetries) {
    return new QueueIndex(order, keys, knownItemsMax, looksPastRetries);
  }

  long size() {
    return store().kv().range(keys.items(), RangeOptions::countOnly).count();
  }

  /**
   * Whether the key of the claim of revision {@code since} was deleted together with its item,
   * which means that it was completed, unless the item became a dead letter.
   *
   * @throws IndeterminateException if the history is compacted, or this member does not know of the
   *     deletion yet, or cannot read now
   */
  boolean isCompleted(String id, Revision since) {
    StoreException failure = null;
    try {
      Revision end = endOfClaim(id, since);
      if (end != null) { // this member has applied that revision, so no leader is needed
        return !existed(keys.item(id), end)
            && !existed(keys.deadLetters().item(deadLetterId(id)), end);
      }
    } catch (UnavailableException | CompactedException e) {
      failure = e;
    }
    throw new IndeterminateException(
        "cannot determine from the history whether the claim was completed", failure);
  }

  private boolean existed(Bytes key, Revision revision) {
    return store().kv().get(key, o -> o.serializable().atRevision(revision)).exists();
  }

  /** The revision that deleted a claim's key; null if the history does not show it. */
  private @Nullable Revision endOfClaim(String id, Revision since) {
    Deadline deadline = Deadline.after(HISTORY_TIMEOUT, ticker());
    return EventWait.firstEvent(
            store(), keys.claim(id), since, event -> event.type() == Event.Type.DELETE, deadline)
        .map(Event::revision)
        .orElse(null);
  }
}
