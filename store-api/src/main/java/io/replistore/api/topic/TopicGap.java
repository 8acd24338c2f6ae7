package io.replistore.api.topic;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * Reports that a subscription has missed at least one message: the topic had already removed it,
 * and its history was compacted. A message that {@linkplain TopicListener#onUndecodable cannot be
 * decoded} is a gap of one revision, whose other messages still follow.
 *
 * <p>A gap is also reported after this member has repaired itself, if the subscription cannot find
 * its last message again or had none. Messages up to {@code through} may then have been missed, and
 * {@code from} equals {@code through}.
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
