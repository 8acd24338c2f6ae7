package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Retention in a large topic. */
class TopicRetentionTest {
  private static final int KEPT = 50_000;

  private final ReplicatedStore store =
      InMemoryStore.create(o ->
          o.ticker(new ManualTicker())
              .limits(o.limits().toBuilder().responseBytesMax(1 << 20).build()));

  @AfterEach
  void close() {
    store.close();
  }

  private void publish(int messages, int messagesMax) {
    Topic<String> topic =
        store.coordination().topic("t", Codec.utf8(), o -> o.messagesMax(messagesMax));
    for (int i = 0; i < messages; i += 100) {
      topic.publishAll(Collections.nCopies(100, ""));
    }
  }

  @Test
  void keysExceedTheResponseLimit_retainsOnlySlightlyMoreThanConfigured() {
    publish(KEPT, TopicOptions.MESSAGES_MAX);
    publish(KEPT / 10, KEPT);

    long kept =
        store.kv().range(KeyRange.prefix("/coordination/topic/t/m/"), o -> o.countOnly()).count();
    assertThat(kept).isBetween((long) KEPT, KEPT + KEPT / 100L);
  }
}
