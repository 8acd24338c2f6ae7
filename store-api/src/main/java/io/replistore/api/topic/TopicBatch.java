package io.replistore.api.topic;

import io.replistore.api.Revision;
import java.util.List;
import java.util.Objects;

/**
 * Consecutive messages. Messages that were published together are always in the same batch.
 *
 * @param messages in order; never empty
 * @param revision the latest revision that this batch covers
 * @param <T> the type of the messages
 */
public record TopicBatch<T>(List<Message<T>> messages, Revision revision) {
  /** Stores an unmodifiable copy of {@code messages}. */
  public TopicBatch {
    messages = List.copyOf(messages);
    Objects.requireNonNull(revision, "revision");
  }

  /** The start revision for a new subscription that resumes without gaps or duplicates. */
  public Revision resumeFrom() {
    return revision.next();
  }
}
