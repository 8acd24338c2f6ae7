package io.replistore.core.internal.recipes.topic;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * The start of a topic.
 *
 * @param messages oldest first, without values; no message that is left out is older
 * @param count the number of messages in the whole topic
 */
record OldestMessages(List<KeyValue> messages, long count) {
  private static final Comparator<KeyValue> BY_AGE = Comparator.comparing(KeyValue::createRevision);

  /**
   * Reads the first {@code limit} keys, and returns the whole revisions that their stamps prove to
   * be the oldest. Empty if the topic has to be {@link #scan scanned} instead.
   */
  static Optional<OldestMessages> read(RecipeStore store, TopicKeys keys, int limit) {
    RangeResult page;
    try {
      page = store.kv().range(keys.messages(), o -> o.serializable().keysOnly().limit(limit));
    } catch (ResponseTooLargeException e) {
      return Optional.empty();
    }
    List<KeyValue> first = page.keyValues();
    Revision complete = page.more() ? keys.createdAfter(first.getLast()) : page.revision();
    if (complete.equals(Revision.ZERO)) {
      return Optional.empty();
    }
    List<KeyValue> oldest =
        first.stream().filter(m -> !m.createRevision().isAfter(complete)).sorted(BY_AGE).toList();
    return Optional.of(new OldestMessages(oldest, page.count()));
  }

  /** Reads all keys, and returns the oldest {@code limit}. */
  static OldestMessages scan(RecipeStore store, TopicKeys keys, int limit) {
    // A max-heap: the newest is evicted when an older one is found.
    Queue<KeyValue> oldest = new PriorityQueue<>(BY_AGE.reversed());
    long count = 0;
    Iterator<KeyValue> messages =
        store.kv().stream(keys.messages(), o -> o.serializable().keysOnly()).iterator();
    for (; messages.hasNext(); count++) {
      oldest.add(messages.next());
      if (oldest.size() > limit) {
        oldest.remove();
      }
    }
    return new OldestMessages(oldest.stream().sorted(BY_AGE).toList(), count);
  }

  /** How many of {@link #messages} exceed {@code messagesMax} or are not after {@code outdated}. */
  int expired(int messagesMax, Revision outdated) {
    int end = 0;
    while (end < messages.size()
        && (end < count - messagesMax || !messages.get(end).createRevision().isAfter(outdated))) {
      end++;
    }
    return end;
  }
}
