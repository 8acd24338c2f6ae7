package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.Topic;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Time-based retention of messages, on a manual clock. */
class TopicAgeTest {
  private static final Duration KEPT = Duration.ofMinutes(16);
  private static final Duration BETWEEN_NOTES = Duration.ofMinutes(1);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(400);

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
  private final Topic<String> topic =
      store.coordination().topic("t", Codec.utf8(), o -> o.keepFor(KEPT));

  @AfterEach
  void close() {
    store.close();
  }

  private List<String> kept() {
    return store.kv().range(KeyRange.prefix("/coordination/topic/t/m/")).keyValues().stream()
        .map(entry -> entry.valueUtf8())
        .toList();
  }

  @Test
  void messages_expired_areRemovedByTheNextPublish() {
    topic.publish("a");
    ticker.advance(Duration.ofMinutes(10));
    topic.publish("b");
    ticker.advance(Duration.ofMinutes(6));
    assertThat(kept()).containsExactly("a", "b");

    topic.publish("c");
    assertThat(kept()).containsExactly("b", "c");
    ticker.advance(KEPT);
    topic.publish("d");
    assertThat(kept()).containsExactly("d");
  }

  @Test
  void messages_ofAnotherPublisher_areRemovedByTheirOwnAge() {
    Topic<String> other = store.coordination().topic("t", Codec.utf8());
    other.publish("a");
    ticker.advance(KEPT);
    topic.publish("b");
    assertThat(kept()).containsExactly("b");
    ticker.advance(KEPT);
    topic.publish("c");

    assertThat(kept()).containsExactly("c");
  }

  @Test
  void randomTimes_noneIsRemovedEarlyAndNoneMuchTooLate() {
    Random random = new Random(9);
    int expected = 0; // the number of messages that have not expired yet
    for (int i = 0; i < 500; i++) {
      topic.publish(Long.toString(ticker.nanos()));
      long now = ticker.nanos();
      List<String> kept = kept();
      assertThat(kept)
          .allMatch(sent ->
              now - Long.parseLong(sent) < KEPT.plus(BETWEEN_NOTES).plus(PAUSE_MAX).toNanos());
      assertThat(kept.size()).isGreaterThanOrEqualTo(expected);
      ticker.advance(Duration.ofSeconds(random.nextInt((int) PAUSE_MAX.toSeconds())));
      long then = ticker.nanos();
      expected =
          (int) kept.stream().filter(sent -> then - Long.parseLong(sent) < KEPT.toNanos()).count();
    }
  }
}
