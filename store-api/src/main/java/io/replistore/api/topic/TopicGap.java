package io.replistore.api.topic;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * Reports that a subscription has missed at least one message: the topic had already removed it,
 * and its history was compacted.
 *
 * @param from the revision that the subscription had reached
 * @param through the revision of the last message that is missing
 */
public record TopicGap(Revision from, Revision through) {
  /** Checks that no component is null. */
  public TopicGap {
    Objects.requireNonNull(from, "from");
    Objects.requireNonNull(through, "through");
  }
}
