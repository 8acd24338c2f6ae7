package io.replistore.core.internal.recipes.topic;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.topic.TopicSubscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees of topics, on any store. */
public abstract class TopicContract {
  private static final KeyRange MESSAGES = KeyRange.prefix("/coordination/topic/orders/m/");

  private ReplicatedStore store;
  private Topic<String> topic;
  private final Recorder recorder = new Recorder();

  /** A new, empty store. */
  protected abstract ReplicatedStore open();

  @BeforeEach
  void openStore() {
    store = open();
    topic = store.coordination().topic("orders", Codec.utf8(), o -> o.messagesMax(5));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void publish_aNewTopicObjectEachTime_removesOldMessagesToo() {
    for (int i = 0; i < 600; i++) {
      Topic<String> fresh =
          store.coordination().topic("orders", Codec.utf8(), o -> o.messagesMax(5));
      fresh.publish("m" + i);
    }
    assertThat(store.kv().range(MESSAGES).count()).isLessThan(300);
  }

  private static class Recorder implements TopicListener<String> {
    final List<String> reported = new CopyOnWriteArrayList<>();

    @Override
    public void onMessages(TopicBatch<String> batch) {
      batch.messages().forEach(message -> reported.add(message.value()));
    }

    @Override
    public void onGap(TopicGap gap) {
      reported.add("gap");
    }

    @Override
    public void onClosed(@Nullable Throwable cause) {
      reported.add("closed" + (cause == null ? "" : " " + cause.getClass().getSimpleName()));
    }
  }

  private void awaitNotified(String... reported) {
    await().untilAsserted(() -> assertThat(recorder.reported).containsExactly(reported));
  }

  private void publish(int from, int to) {
    for (int i = from; i <= to; i++) {
      topic.publish("m" + i);
    }
  }

  private void compactAll() {
    store.kv().compact(store.kv().put("/other", "x").revision(), o -> o.physically());
  }

  private long kept() {
    return store.kv().range(MESSAGES, o -> o.countOnly()).count();
  }

  @Test
  void now_deliversOnlyLaterMessages() {
    publish(1, 2);
    topic.subscribe(TopicStart.now(), recorder);
    publish(3, 4);

    awaitNotified("m3", "m4");
  }

  @Test
  void oldest_deliversRetainedMessagesAndContinues() {
    publish(1, 3);
    compactAll();
    topic.subscribe(TopicStart.oldest(), recorder);
    awaitNotified("m1", "m2", "m3");
    publish(4, 4);

    awaitNotified("m1", "m2", "m3", "m4");
  }

  @Test
  void from_pastRevision_deliversLaterMessages() {
    publish(1, 1);
    Revision second = topic.publish("m2");
    publish(3, 3);
    topic.subscribe(TopicStart.from(second), recorder);

    awaitNotified("m2", "m3");
  }

  @Test
  void from_theVeryBeginningAndCompacted_nothingWasRemoved_reportsNoGap() {
    publish(1, 3);
    compactAll();
    topic.subscribe(TopicStart.from(Revision.ZERO), recorder);

    awaitNotified("m1", "m2", "m3");
  }

  @Test
  void from_futureRevision_skipsEarlierMessages() {
    topic.subscribe(TopicStart.from(store.status().revision().next().next()), recorder);
    publish(1, 3);

    awaitNotified("m2", "m3");
  }

  @Test
  void from_compactedButRetained_missesNothing() {
    Revision first = topic.publish("m1");
    publish(2, 3);
    compactAll();
    topic.subscribe(TopicStart.from(first.next()), recorder);
    publish(4, 4);

    awaitNotified("m2", "m3", "m4");
  }

  @Test
  void from_removedButStillInTheHistory_missesNothing() {
    Revision first = topic.publish("m1");
    publish(2, 12);
    assertThat(kept()).isLessThan(12);
    topic.subscribe(TopicStart.from(first), recorder);

    awaitNotified("m1", "m2", "m3", "m4", "m5", "m6", "m7", "m8", "m9", "m10", "m11", "m12");
  }

  @Test
  void from_removedAndCompacted_reportsAGap() {
    List<TopicGap> gaps = new CopyOnWriteArrayList<>();
    Revision first = topic.publish("m1");
    publish(2, 10);
    Revision tenth = store.status().revision();
    compactAll();
    topic.subscribe(
        TopicStart.from(first),
        new Recorder() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            recorder.onMessages(batch);
          }

          @Override
          public void onGap(TopicGap gap) {
            recorder.onGap(gap);
            gaps.add(gap);
          }
        });

    awaitNotified("gap", "m6", "m7", "m8", "m9", "m10");
    assertThat(gaps.get(0).from()).isEqualTo(first);
    assertThat(gaps.get(0).through().isAfter(first)).isTrue();
    assertThat(gaps.get(0).through().isBefore(tenth)).isTrue();
  }

  @Test
  void oldest_afterOlderMessagesWereRemoved_reportsNoGap() {
    publish(1, 10);
    compactAll();
    topic.subscribe(TopicStart.oldest(), recorder);

    awaitNotified("m6", "m7", "m8", "m9", "m10");
  }

  @Test
  void resume_afterClosing_losesAndRepeatsNothing() {
    TopicSubscription subscription = topic.subscribe(TopicStart.oldest(), recorder);
    publish(1, 2);
    awaitNotified("m1", "m2");
    subscription.close();
    subscription.close();
    awaitNotified("m1", "m2", "closed");
    publish(3, 4);
    compactAll();
    topic.subscribe(TopicStart.from(subscription.resumeFrom()), recorder);
    publish(5, 5);

    awaitNotified("m1", "m2", "closed", "m3", "m4", "m5");
  }

  @Test
  void publishAll_isOneRevisionAndOneBatch() {
    List<TopicBatch<String>> batches = new CopyOnWriteArrayList<>();
    TopicListener<String> listener =
        new Recorder() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            batches.add(batch);
          }
        };
    topic.subscribe(TopicStart.now(), listener);
    Revision revision = topic.publishAll(List.of("c", "a", "b"));
    await().until(() -> batches.size() == 1);
    compactAll();
    topic.subscribe(TopicStart.oldest(), listener);
    await().until(() -> batches.size() == 2);

    for (TopicBatch<String> batch : batches) {
      assertThat(batch.messages())
          .extracting(message -> message.value())
          .containsExactly("c", "a", "b");
      assertThat(batch.messages()).allMatch(message -> message.revision().equals(revision));
      assertThat(batch.resumeFrom()).isEqualTo(revision.next());
    }
  }

  @Test
  void retention_keepsTheNewestAndWholeRevisions() {
    publish(1, 50);
    assertThat(kept()).isBetween(5L, 9L);
    topic.publishAll(List.of("x1", "x2", "x3"));
    topic.publishAll(List.of("y1", "y2", "y3", "y4"));
    assertThat(kept()).isEqualTo(7); // of x, one more would be removed with the others
    topic.publishAll(List.of("z1", "z2"));
    topic.publishAll(List.of("z3"));
    topic.publishAll(List.of("z4", "z5"));
    assertThat(kept()).isBetween(5L, 9L);
  }

  @Test
  void startAtOldest_largeMessagesAmongManySmallOnes_getsAllInOrder() {
    Topic<String> mixed = store.coordination().topic("mixed", Codec.utf8());
    List<String> all = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      List<String> small = Collections.nCopies(100, "small" + i);
      String large = i + "x".repeat(900_000);
      mixed.publishAll(small);
      mixed.publish(large);
      all.addAll(small);
      all.add(large);
    }
    List<String> received = new CopyOnWriteArrayList<>();
    TopicListener<String> listener =
        new TopicListener<>() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            batch.messages().forEach(message -> received.add(message.value()));
          }

          @Override
          public void onGap(TopicGap gap) {}
        };

    try (TopicSubscription _ = mixed.subscribe(TopicStart.oldest(), listener)) {
      eventually(() -> received.equals(all));
    }
  }

  @Test
  void retention_ofALargeBacklog_isDoneInSteps() {
    Topic<String> large = store.coordination().topic("orders", Codec.utf8());
    for (int i = 0; i < 7; i++) {
      large.publishAll(Collections.nCopies(100, "x"));
    }
    assertThat(kept()).isEqualTo(700);

    topic.publishAll(List.of("1", "2", "3", "4", "5"));
    assertThat(kept()).isEqualTo(305);
    topic.publishAll(List.of("1", "2", "3", "4", "5"));
    assertThat(kept()).isEqualTo(5);
  }

  @Test
  void undecodableMessage_isReportedWithItsKey() {
    Topic<Long> numbers = store.coordination().topic("orders", Codec.int64());
    List<Object> reported = new CopyOnWriteArrayList<>();
    topic.publish("no number");
    numbers.publish(7L);
    numbers.subscribe(
        TopicStart.oldest(),
        new TopicListener<>() {
          @Override
          public void onMessages(TopicBatch<Long> batch) {
            batch.messages().forEach(message -> reported.add(message.value()));
          }

          @Override
          public void onGap(TopicGap gap) {
            reported.add(gap);
          }

          @Override
          public void onUndecodable(UndecodableException failure, Revision revision) {
            reported.add(MESSAGES.contains(failure.key()));
          }
        });

    await().untilAsserted(() -> assertThat(reported).containsExactly(true, 7L));
  }

  @Test
  void undecodableMessage_isAGapAfterTheEarlierRevisions() {
    Revision first = topic.publish("m1");
    store
        .coordination()
        .topic("orders", Codec.bytes())
        .publishAll(List.of(Bytes.utf8("m2"), Bytes.of((byte) 0xff)));
    topic.subscribe(TopicStart.oldest(), recorder);
    awaitNotified("m1", "gap", "m2");
    publish(3, 3);
    awaitNotified("m1", "gap", "m2", "m3");

    Recorder later = new Recorder();
    topic.subscribe(TopicStart.from(first), later);
    await().until(() -> later.reported.equals(recorder.reported));
  }

  @Test
  void undecodableMessage_listenerRethrows_endsBeforeIt() {
    Revision first = topic.publish("m1");
    store.coordination().topic("orders", Codec.bytes()).publish(Bytes.of((byte) 0xff));
    Recorder strict =
        new Recorder() {
          @Override
          public void onUndecodable(UndecodableException failure, Revision revision) {
            throw failure;
          }
        };
    TopicSubscription subscription = topic.subscribe(TopicStart.oldest(), strict);

    await().until(() -> strict.reported.equals(List.of("m1", "closed UndecodableException")));
    assertThat(subscription.resumeFrom()).isEqualTo(first.next());
    assertThat(isBlocked()).isFalse();
  }

  private boolean isBlocked() {
    return store.status().alarms().contains(Alarm.RECIPE_BLOCKED);
  }

  @Test
  void unhandledEnd_raisesAnAlarmUntilItIsClosedOrReplaced() {
    TopicListener<String> failing =
        new TopicListener<>() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            throw new IllegalStateException("a listener's own");
          }

          @Override
          public void onGap(TopicGap gap) {}
        };
    TopicSubscription subscription = topic.subscribe(TopicStart.now(), failing);
    publish(1, 1);
    await().until(this::isBlocked);
    subscription.close();
    assertThat(isBlocked()).isFalse();

    topic.subscribe(TopicStart.oldest(), failing);
    await().until(this::isBlocked);
    Topic<String> other = store.namespace("/other/").coordination().topic("orders", Codec.utf8());
    other.subscribe(TopicStart.now(), recorder);
    assertThat(isBlocked()).isTrue();
    topic.subscribe(TopicStart.now(), recorder);
    assertThat(isBlocked()).isFalse();
  }

  @Test
  void listenerThatThrows_endsItsSubscription() {
    Recorder failing =
        new Recorder() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            super.onMessages(batch);
            throw new IllegalStateException("a listener's own");
          }
        };
    publish(1, 1);
    TopicSubscription kept = topic.subscribe(TopicStart.oldest(), failing);
    await()
        .untilAsserted(() ->
            assertThat(failing.reported).containsExactly("m1", "closed IllegalStateException"));
    topic.subscribe(TopicStart.from(kept.resumeFrom()), failing);

    await()
        .untilAsserted(() ->
            assertThat(failing.reported)
                .containsExactly(
                    "m1", "closed IllegalStateException", "m1", "closed IllegalStateException"));
  }

  @Test
  void topicsWithDifferentNames_areIsolated() {
    store.coordination().topic("orders/late", Codec.utf8()).subscribe(TopicStart.now(), recorder);
    Topic<String> other = store.coordination().topic("orders2", Codec.utf8());
    other.subscribe(TopicStart.now(), recorder);
    publish(1, 1);
    other.publish("other");

    awaitNotified("other");
  }

  @Test
  void badArguments_areRejected() {
    assertThatThrownBy(() -> topic.publishAll(List.of()))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> topic.publishAll(Collections.nCopies(101, "x")))
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.maximum()).isEqualTo(100));
    assertThatThrownBy(() -> store.coordination().topic("", Codec.utf8()))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> store.coordination().topic("a", Codec.utf8(), o -> o.messagesMax(0)))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(
            () -> store.coordination().topic("a", Codec.utf8(), o -> o.keepFor(Duration.ZERO)))
        .isInstanceOf(InvalidDurationException.class);
  }

  @Test
  void namespace_isIsolated() {
    Topic<String> team =
        store.namespace(Bytes.utf8("/team")).coordination().topic("orders", Codec.utf8());
    team.subscribe(TopicStart.oldest(), recorder);
    topic.publish("outside");
    team.publish("inside");

    awaitNotified("inside");
  }

  @Test
  void readOnly_subscribes_butDoesNotPublish() {
    Topic<String> reader = store.readOnly().coordination().topic("orders", Codec.utf8());
    publish(1, 1);
    reader.subscribe(TopicStart.oldest(), recorder);
    publish(2, 2);

    awaitNotified("m1", "m2");
    assertThatThrownBy(() -> reader.publish("x")).isInstanceOf(NotPermittedException.class);
  }

  @Test
  void storeClose_isTheLastCall() {
    topic.subscribe(TopicStart.now(), recorder);
    store.close();

    awaitNotified("closed");
    assertThatThrownBy(() -> topic.publish("x")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> topic.subscribe(TopicStart.now(), recorder))
        .isInstanceOf(StoreClosedException.class);
  }
}
