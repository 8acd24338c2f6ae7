package io.replistore.api.topic;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * A message of a topic.
 *
 * @param value what was published
 * @param revision the revision at which it was published; messages that were published together
 *     share it
 * @param <T> the type of the messages
 */
public record Message<T>(T value, Revision revision) {
  /** Checks that no component is null. */
  public Message {
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(revision, "revision");
  }
}
