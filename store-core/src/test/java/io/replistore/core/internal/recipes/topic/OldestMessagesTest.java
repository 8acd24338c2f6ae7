package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.Topic;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.runtime.MixedNames;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trim reads only the start of a topic, although key order is not the order of the messages. */
class OldestMessagesTest {
  private static final String MESSAGES = "/coordination/topic/t/m/";
  private static final int KEPT = 400;
  private static final int BATCH = 32;

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 100})
  void trim_messagesOfSlowAndOlderPublishers_removesExactlyTheOldest(int unstampedPercent) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      MixedNames names = new MixedNames(store, new Random(1), unstampedPercent);
      List<Revision> published = new ArrayList<>();
      for (int i = 0; i < KEPT; i++) {
        published.add(store.kv().put(MESSAGES + names.next(), "m").revision());
      }
      Topic<String> topic = store.coordination().topic("t", Codec.utf8(), o -> o.messagesMax(KEPT));

      for (int i = 0; i < KEPT / BATCH; i++) {
        Revision batch = topic.publishAll(Collections.nCopies(BATCH, "m"));
        published.addAll(Collections.nCopies(BATCH, batch));

        List<KeyValue> kept = store.kv().range(KeyRange.prefix(MESSAGES)).keyValues();
        assertThat(kept.stream().map(KeyValue::createRevision).sorted().toList())
            .isEqualTo(published.subList(published.size() - KEPT, published.size()));
      }
    }
  }
}
