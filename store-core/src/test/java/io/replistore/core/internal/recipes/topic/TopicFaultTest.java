package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.topic.TopicSubscription;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions that meet a compaction, an outage, a repair or a close while they catch up. */
class TopicFaultTest extends ScriptedFixture implements TopicListener<String> {
  private final Topic<String> publisher = store.coordination().topic("t", Codec.utf8());
  private final Topic<String> topic = recipes.topic("t", Codec.utf8());
  private final List<Object> calls = new ArrayList<>();
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  @Override
  public void onMessages(TopicBatch<String> batch) {
    batch.messages().forEach(message -> calls.add(message.value()));
  }

  @Override
  public void onGap(TopicGap gap) {
    calls.add(gap);
  }

  @Override
  public void onClosed(Throwable cause) {
    calls.add(cause == null ? "closed" : cause.getClass());
  }

  private TopicSubscription subscribe() {
    return topic.subscribe(TopicStart.oldest(), this);
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** Replaces the data behind the back of the watcher, as the repair of a member does. */
  private void repair(Runnable change) {
    script.holdSignals();
    change.run();
    epoch.incrementAndGet();
    script.endWatchers(COMPACTED);
  }

  private void delete(String message) {
    keys("topic/t/m").stream()
        .filter(entry -> entry.valueUtf8().equals(message))
        .forEach(entry -> store.kv().delete(entry.key()));
  }

  private void markTrimmed(Revision through) {
    store
        .kv()
        .put(Bytes.utf8("/coordination/topic/t/trimmed"), Codec.int64().encode(through.value()));
  }

  @Test
  void compactedDuringTheListing_listsAgainAtOnce() {
    publisher.publish("a");
    script.before("kv.stream", this::compact);
    subscribe();
    publisher.publish("b");
    assertThat(calls).containsExactly("a", "b");
  }

  @Test
  void compactedBetweenTwoPages_losesAndRepeatsNothing() {
    List<String> messages = IntStream.range(0, 40).mapToObj(Integer::toString).toList();
    messages.forEach(publisher::publish);
    listeners = tasks::add;
    subscribe();
    tasks.remove().run();
    assertThat(calls).hasSize(1);

    compact();
    runTasks();
    assertThat(calls).isEqualTo(messages);
  }

  @Test
  void retainedMessages_shareRequests() {
    IntStream.range(0, 129).forEach(i -> publisher.publish("a"));

    subscribe();

    assertThat(calls).hasSize(129);
    assertThat(script.count("kv.get")).as("the mark of the trimmed messages").isOne();
    assertThat(script.count("txn.commit")).isEqualTo(3);
  }

  @Test
  void revisionLargerThanAPage_isNotSplit() {
    publisher.publishAll(Collections.nCopies(40, "a"));
    publisher.publish("b");
    listeners = tasks::add;
    subscribe();
    tasks.remove().run();
    assertThat(calls).hasSize(40);
  }

  @Test
  void unavailableDuringTheListing_retriesAfterABackoff() {
    publisher.publish("a");
    script.reject("kv.stream", new NoLeaderException());
    subscribe();
    assertThat(calls).isEmpty();

    clock.advance(BACKOFF);
    assertThat(calls).containsExactly("a");
  }

  @Test
  void watchRejected_isRetried() {
    script.reject("watch.watch", new OverloadedException("watchersMax", 1));
    subscribe();
    publisher.publish("a");

    clock.advance(BACKOFF);
    assertThat(calls).containsExactly("a");
  }

  @Test
  void permissionRevoked_isReportedAndMissesNothing() {
    subscribe();
    NotPermittedException denied = new NotPermittedException("watch", "a role");
    script.reject("kv.get", denied);
    script.endWatchers(new WatchSignal.Closed(denied));
    publisher.publish("a");
    assertThat(registry.blocked().describe()).contains("a subscription", "a role");

    clock.advance(BACKOFF);
    assertThat(calls).containsExactly("a");
    assertThat(registry.blocked().isEmpty()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv.get", "watch.watch"})
  void storeClosesWhileCatchingUp_endsWithoutACause(String call) {
    script.reject(call, new StoreClosedException());
    subscribe();
    assertThat(calls).containsExactly("closed");
  }

  @Test
  void trimMarkIsUnreadable_endsWithTheCause() {
    store.kv().put("/coordination/topic/t/trimmed", "x");
    subscribe();
    assertThat(calls).containsExactly(UndecodableException.class);
  }

  @Test
  void close_beforeTheListing_reportsOnlyTheEnd() {
    publisher.publish("a");
    listeners = tasks::add;
    subscribe().close();
    runTasks();
    assertThat(calls).containsExactly("closed");
    assertNoLeaks();
  }

  @Test
  void close_duringABackoffAndAfterTheExecutor_reportsTheEnd() {
    script.reject("kv.get", new NoLeaderException());
    subscribe().close();
    listeners =
        task -> {
          throw new RejectedExecutionException();
        };
    clock.advance(BACKOFF);
    assertThat(calls).containsExactly("closed");
    assertNoLeaks();
  }

  /**
   * A pool that cannot start a thread may have queued the task, and runs it during its shutdown.
   */
  @Test
  void executorShutsDownWithTheListingQueued_nothingFollowsTheEnd() {
    publisher.publish("a");
    listeners =
        task -> {
          tasks.add(task);
          throw new OutOfMemoryError("unable to create a thread");
        };
    subscribe();
    listeners =
        task -> {
          throw new RejectedExecutionException();
        };
    clock.advance(BACKOFF);
    runTasks();
    assertThat(calls).containsExactly("closed");
  }

  @Test
  void repair_lastMessageHasAnotherRevision_continuesAfterIt() {
    publisher.publish("a");
    subscribe();
    KeyValue last = keys("topic/t/m").get(0);
    repair(() -> {
      delete("a");
      store.kv().put(last.key(), last.value());
      publisher.publish("b");
    });
    assertThat(calls).containsExactly("a", "b");
  }

  @Test
  void repair_trimmedExactlyToTheLastMessage_reportsNoGap() {
    Revision last = publisher.publish("a");
    subscribe();
    repair(() -> {
      delete("a");
      markTrimmed(last);
      publisher.publish("b");
    });
    assertThat(calls).containsExactly("a", "b");
  }

  @Test
  void repair_trimmedBeyondTheLastMessage_reportsOneGap() {
    Revision missed = publisher.publish("a").next();
    subscribe();
    repair(() -> {
      markTrimmed(publisher.publish("b"));
      delete("a");
      publisher.publish("c");
    });
    assertThat(calls).containsExactly("a", new TopicGap(missed, missed), "c");
  }

  @Test
  void repair_lastMessageIsUnknown_reportsAPossibleGapOnce() {
    Revision older = publisher.publish("a");
    publisher.publish("b");
    subscribe();
    repair(() -> {
      delete("b");
      publisher.publish("c");
    });
    script.endWatchers(COMPACTED);
    assertThat(calls).containsExactly("a", "b", new TopicGap(older, older), "c");
  }

  @Test
  void repair_betweenTwoPages_discardsTheListing() {
    publisher.publish("a");
    listeners = tasks::add;
    subscribe();
    tasks.remove().run();
    KeyValue last = keys("topic/t/m").get(0);
    delete("a");
    store.kv().put(last.key(), last.value());
    publisher.publish("b");
    epoch.incrementAndGet();
    runTasks();
    assertThat(calls).containsExactly("a", "b");
  }

  @Test
  void startNow_duringARepair_reportsThatEarlierMessagesMayBeMissed() {
    Revision earlier = publisher.publish("a");
    script.reject("kv.get", new UnavailableException("repairing"));
    topic.subscribe(TopicStart.now(), this);
    publisher.publish("b");
    assertThat(calls).containsExactly(new TopicGap(earlier, earlier), "b");
  }
}
