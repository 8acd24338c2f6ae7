package io.replistore.api.topic;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * The start position of a subscription.
 *
 * <pre>{@code
 * topic.subscribe(TopicStart.from(lastBatch.resumeFrom()), listener);
 * }</pre>
 */
public sealed interface TopicStart {
  /** After the newest message that this member has. */
  record Now() implements TopicStart {}

  /** At the oldest message that the topic keeps. */
  record Oldest() implements TopicStart {}

  /**
   * At the first message with a given revision or a later one. If messages since that revision were
   * removed, {@link TopicListener#onGap} reports a gap.
   *
   * @param revision may be in the future
   */
  record From(Revision revision) implements TopicStart {
    /** Checks that {@code revision} is not null. */
    public From {
      Objects.requireNonNull(revision, "revision");
    }
  }

  /** Begins after the newest message that this member has. */
  static TopicStart now() {
    return new Now();
  }

  /** Begins at the oldest message that the topic keeps. */
  static TopicStart oldest() {
    return new Oldest();
  }

  /** Begins at the first message with {@code revision} or a later one. */
  static TopicStart from(Revision revision) {
    return new From(revision);
  }
}
