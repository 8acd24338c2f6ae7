package io.replistore.core.internal.recipes.topic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.topic.TopicGap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a subscription continues after a repair of its member. The discarded data may have had the
 * same messages at other revisions, so the position is found by the key of the last message.
 *
 * @param next the revision from which to deliver
 * @param gap present if messages before {@code next} may have been missed
 */
record ResumePoint(Revision next, Optional<TopicGap> gap) {
  /** The last message that a subscription has passed, and its revision at that time. */
  record LastMessage(Bytes key, Revision revision) {}

  /**
   * Finds the position in the repaired data.
   *
   * @param reached the position before the repair; null if the subscription began during it
   */
  static ResumePoint find(
      ReplicatedStore store,
      TopicKeys keys,
      @Nullable LastMessage last,
      @Nullable Revision reached) {
    RetainedMessages all = RetainedMessages.find(store, keys, Revision.ZERO);
    if (last != null) {
      Optional<Revision> now =
          store.kv().get(last.key(), o -> o.serializable()).find().map(KeyValue::createRevision);
      if (now.isPresent() || all.trimmed().equals(last.revision())) {
        return new ResumePoint(now.orElse(last.revision()).next(), Optional.empty());
      }
    }
    Revision next = reached == null || reached.isAfter(all.at()) ? all.at().next() : reached;
    if (!all.trimmed().isBefore(next)) {
      return new ResumePoint(next, Optional.empty()); // the feed reports this gap as any other
    }
    return new ResumePoint(next, all.newestBefore(next).map(doubt -> new TopicGap(doubt, doubt)));
  }
}
