package io.replistore.api.topic;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Optional;

/**
 * The retention policy of a topic. All publishers of a topic should use the same options.
 *
 * <pre>{@code
 * coordination.topic("orders", codec, o -> o.messagesMax(1_000).keepFor(Duration.ofHours(1)));
 * }</pre>
 *
 * @param messagesMax the number of messages to retain; 1 to {@link #MESSAGES_MAX}
 * @param keepFor the retention time; empty for no time limit. Reuse the topic object: each new one
 *     scans for expired messages when it first publishes
 */
public record TopicOptions(int messagesMax, Optional<Duration> keepFor) {
  /** The maximum number of messages that a topic can retain. */
  public static final int MESSAGES_MAX = 100_000;

  /** The maximum retention time. */
  public static final Duration KEEP_FOR_MAX = Duration.ofDays(365);

  /** Keeps the last 10,000 messages, of any age. */
  public static final TopicOptions DEFAULT = new TopicOptions(10_000, Optional.empty());

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code messagesMax} is not within its bounds
   * @throws InvalidDurationException if {@code keepFor} is not positive, or longer than {@link
   *     #KEEP_FOR_MAX}
   */
  public TopicOptions {
    if (messagesMax < 1 || messagesMax > MESSAGES_MAX) {
      throw new InvalidArgumentException(
          "messagesMax", Integer.toString(messagesMax), "must be 1 to " + MESSAGES_MAX);
    }
    keepFor.ifPresent(TopicOptions::check);
  }

  private static void check(Duration keepFor) {
    if (keepFor.isNegative() || keepFor.isZero() || keepFor.compareTo(KEEP_FOR_MAX) > 0) {
      throw new InvalidDurationException("keepFor", keepFor, KEEP_FOR_MAX);
    }
  }

  /** Keeps the last {@code messages}. */
  public TopicOptions messagesMax(int messages) {
    return new TopicOptions(messages, keepFor);
  }

  /**
   * Keeps messages for {@code time}.
   *
   * <p>Ages survive restarts. Expired messages are removed by the next publish.
   */
  public TopicOptions keepFor(Duration time) {
    return new TopicOptions(messagesMax, Optional.of(time));
  }
}
