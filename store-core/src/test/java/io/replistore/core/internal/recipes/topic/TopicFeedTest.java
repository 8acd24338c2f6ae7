package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicOptions;
import io.replistore.api.topic.TopicStart;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.threads.StarvedExecutor;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A subscription that runs short of threads, or hits the response limit. */
class TopicFeedTest implements TopicListener<String> {
  private static final int MESSAGE_MAX = 1 << 20;

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(o ->
          o.ticker(ticker).limits(o.limits().toBuilder().responseBytesMax(MESSAGE_MAX).build()));
  private final StarvedExecutor executor = new StarvedExecutor();
  private final StoreTopic<String> topic =
      new StoreTopic<>(
          "t",
          store,
          RecipeStores.of(store),
          Codec.utf8(),
          TopicOptions.DEFAULT,
          TestContexts.of(executor, ticker));
  private final List<String> reported = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public void onMessages(TopicBatch<String> batch) {
    batch.messages().forEach(message -> reported.add(message.value()));
  }

  @Override
  public void onGap(TopicGap gap) {
    reported.add("gap");
  }

  @Override
  public void onClosed(Throwable cause) {
    reported.add("closed");
  }

  @Test
  void compacted_noThreadToReadRetainedMessages_continuesLater() {
    TopicStart first = TopicStart.from(topic.publish("a"));
    store.kv().compact(topic.publish("b"), o -> o.physically());
    executor.failNext(1);
    topic.subscribe(first, this);
    assertThat(reported).isEmpty();

    ticker.advance(Duration.ofSeconds(1));
    topic.publish("c");

    assertThat(reported).containsExactly("a", "b", "c");
  }

  @Test
  void startAtOldest_messagesExceedTheResponseLimit_getsAll() {
    for (int i = 0; i < 3; i++) {
      topic.publish(i + "x".repeat(MESSAGE_MAX / 2));
    }

    topic.subscribe(TopicStart.oldest(), this);

    assertThat(reported).extracting(message -> message.charAt(0)).containsExactly('0', '1', '2');
  }
}
