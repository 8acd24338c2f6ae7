package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random publishers, compactions and subscribers, compared with a list of all published messages.
 * {@code -Dreplistore.seed=42} runs only that seed.
 */
@NeedsManySeeds
class TopicModelTest {
  private static final int STEPS = 600;

  private static int gapsOfAll;

  @AfterAll
  static void gaps_occurred() {
    assertThat(gapsOfAll + Long.getLong("replistore.seed", 0)).isPositive();
  }

  static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, 10) : LongStream.of(one);
  }

  /** Everything that was published, by revision. */
  private final NavigableMap<Revision, List<String>> published = new TreeMap<>();

  /** Checks that it receives the published messages in order, except for reported gaps. */
  private final class Subscriber implements TopicListener<String> {
    private Revision next;
    private int messages;
    private int gaps;

    /** Why the subscription ended. A failed assertion also ends it. */
    private @Nullable Throwable failure;

    Subscriber(Revision next) {
      this.next = next;
    }

    @Override
    public void onMessages(TopicBatch<String> batch) {
      List<String> expected = new ArrayList<>();
      published.subMap(next, true, batch.revision(), true).values().forEach(expected::addAll);
      assertThat(batch.messages()).extracting(Message::value).isEqualTo(expected);
      next = batch.resumeFrom();
      messages += expected.size();
    }

    @Override
    public void onGap(TopicGap gap) {
      assertThat(gap.from()).isEqualTo(next);
      assertThat(published).containsKey(gap.through());
      assertThat(gap.through().isBefore(next)).isFalse();
      next = gap.through().next();
      gaps++;
    }

    @Override
    public void onClosed(@Nullable Throwable cause) {
      failure = cause;
    }

    void checkComplete() {
      assertThat(published.tailMap(next, true)).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void run_randomSteps_losesAndRepeatsNothingUnreported(long seed) {
    Random random = new Random(seed);
    int gaps = 0;
    int messages = 0;
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      int kept = 1 + random.nextInt(20);
      List<Topic<String>> topics = new ArrayList<>(); // several publishers, whose keys are mixed
      for (int i = 0; i < 3; i++) {
        topics.add(store.coordination().topic("t", Codec.utf8(), o -> o.messagesMax(kept)));
      }
      Subscriber subscriber = new Subscriber(Revision.ZERO);
      TopicSubscription subscription =
          topics.get(0).subscribe(TopicStart.from(Revision.ZERO), subscriber);
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(12)) {
          case 0 -> subscription.close();
          case 1, 2 -> {
            subscription.close();
            messages += subscriber.messages;
            gaps += subscriber.gaps;
            subscriber = new Subscriber(subscription.resumeFrom());
            subscription = topics.get(1).subscribe(TopicStart.from(subscriber.next), subscriber);
            subscriber.checkComplete();
          }
          case 3 -> compact(store, random);
          default -> publish(store, topics.get(random.nextInt(3)), random, step);
        }
        assertThat(subscriber.failure).as("seed %d, step %d", seed, step).isNull();
      }
    }
    assertThat(messages).as("seed %d", seed).isGreaterThan(100);
    gapsOfAll += gaps;
  }

  private static void compact(ReplicatedStore store, Random random) {
    Revision written = store.kv().put("/other", "x").revision();
    if (random.nextBoolean()) {
      store.kv().compact(written, o -> o.physically());
    }
  }

  private void publish(ReplicatedStore store, Topic<String> topic, Random random, int step) {
    List<String> together = new ArrayList<>();
    for (int i = random.nextInt(4); i >= 0; i--) {
      together.add(step + "." + i);
    }
    // Subscribers are called before this returns, so the model must be updated first.
    Revision expected = store.status().revision().next();
    published.put(expected, together);
    assertThat(topic.publishAll(together)).isEqualTo(expected);
  }
}
