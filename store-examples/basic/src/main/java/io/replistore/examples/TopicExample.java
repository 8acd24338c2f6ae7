package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.Message;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.topic.TopicSubscription;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.List;

/** Publishes to a topic, and resumes a subscription. */
public final class TopicExample implements TopicListener<String> {
  private TopicExample() {}

  /** Resumes a subscription twice; the second time, some messages are no longer retained. */
  public static void main(String[] args) {
    // With a manual clock, messages are delivered before publish returns.
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      Topic<String> orders =
          store.coordination().topic("orders", Codec.utf8(), o -> o.messagesMax(3));
      TopicExample example = new TopicExample();

      TopicSubscription subscription = orders.subscribe(TopicStart.oldest(), example);
      orders.publish("order 1");
      subscription.close();

      orders.publishAll(List.of("order 2", "order 3"));
      subscription = resume(orders, subscription, example);
      subscription.close();

      orders.publishAll(List.of("order 4", "order 5"));
      orders.publishAll(List.of("order 6", "order 7", "order 8"));
      compact(store);
      subscription = resume(orders, subscription, example);
      orders.publish("order 9");
      subscription.close();
    }
  }

  private static TopicSubscription resume(
      Topic<String> orders, TopicSubscription before, TopicExample example) {
    // To survive a restart, save this revision together with the processed results.
    Revision next = before.resumeFrom();
    return orders.subscribe(TopicStart.from(next), example);
  }

  /** Compacts the history, which still holds messages beyond the topic's retention. */
  private static void compact(ReplicatedStore store) {
    store.kv().compact(store.status().revision());
  }

  @Override
  public void onMessages(TopicBatch<String> batch) {
    System.out.println(batch.messages().stream().map(Message::value).toList());
  }

  @Override
  public void onGap(TopicGap gap) {
    System.out.println("missed messages up to revision " + gap.through());
  }
}
