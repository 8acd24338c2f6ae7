package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.api.topic.Topic;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Recipes in a store that has reached its quota. */
class FullStoreTest implements CandidateListener {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = open(AutoCompaction.nearQuota());
  private final List<String> calls = new ArrayList<>();

  private ReplicatedStore open(AutoCompaction rule) {
    return InMemoryStore.create(o ->
        o.ticker(ticker)
            .autoCompaction(rule)
            .limits(o.limits().toBuilder().quotaBytes(50_000).build()));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static void fill(IntConsumer write) {
    assertThatThrownBy(() -> IntStream.range(0, 1_000).forEach(write))
        .isInstanceOf(NoSpaceException.class);
  }

  private void fillWithKeys() {
    fill(i -> store.kv().put("fill" + i, ""));
  }

  private static void drain(QueueConsumer consumer) {
    for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
      next.get().complete();
    }
  }

  @Override
  public void onElected(Leadership leadership) {
    calls.add("elected");
  }

  @Override
  public void onRevoked(LossReason reason) {}

  @Override
  public void onJoinRejected(StoreException cause) {
    calls.add(cause.getClass().getSimpleName());
  }

  @Test
  void session_usesTheReserve_alarmStaysUntilThereIsSpace() {
    fill(i -> store.kv().put("fill" + i, "v".repeat(2_100)));

    store.coordination().openSession(o -> o).close();
    assertThat(store.status().alarms()).containsExactly(Alarm.NO_SPACE);

    store.kv().compact(store.kv().delete(KeyRange.prefix("fill")).revision());
    assertThat(store.status().alarms()).isEmpty();
  }

  @Test
  void candidate_isNotifiedOnce_andJoinsWhenThereIsSpace() {
    fillWithKeys();

    Candidacy candidacy = store.coordination().election("e").join("a", this);
    ticker.advance(MINUTE);
    assertThat(calls).containsExactly("NoSpaceException");

    store.kv().delete(KeyRange.prefix("fill"));
    ticker.advance(MINUTE);
    assertThat(calls).containsExactly("NoSpaceException", "elected");
    assertThat(candidacy.leadership()).isPresent();
  }

  @Test
  void candidate_valueTooLarge_isNotified() {
    store.coordination().election("e").join("x".repeat(2 << 20), this);
    ticker.advance(MINUTE);

    assertThat(calls).containsExactly("LimitExceededException");
  }

  @Test
  void deadLetter_isRedriven() {
    SharedQueue queue = store.coordination().queue("q", o -> o.deliveriesMax(1));
    queue.add("a");
    queue.consumer().poll().orElseThrow().release();
    fillWithKeys();

    queue.deadLetters().consumer().poll().orElseThrow().redrive();

    assertThat(queue.size()).isOne();
  }

  @Test
  void queue_isDrained_andAcceptsItemsAgain() {
    SharedQueue queue = store.coordination().queue("q", o -> o.sizeMax(1_000));
    fill(i -> queue.add(""));

    drain(queue.consumer());

    assertThat(queue.size()).isZero();
    queue.add("next");
    assertThat(store.status().alarms()).isEmpty();
  }

  @Test
  void queue_delaysItems_andMovesThemToTheDeadLetterQueue() {
    SharedQueue queue =
        store.namespace("/n/").coordination().queue("q", o -> o.deliveriesMax(2).sizeMax(1_000));
    fill(i -> queue.add("v".repeat(2_000)));
    fillWithKeys();
    long items = queue.size();
    QueueConsumer consumer = queue.consumer();

    for (int round = 0; round < 2; round++) {
      for (long i = 0; i < items; i++) {
        consumer.poll().orElseThrow().release(MINUTE);
      }
      assertThat(consumer.poll()).isEmpty();
      ticker.advance(MINUTE);
    }

    assertThat(queue.size()).isZero();
    assertThat(queue.deadLetters().size()).isEqualTo(items);
    drain(queue.deadLetters().consumer());
    assertThat(queue.deadLetters().size()).isZero();
  }

  @Test
  void queue_withoutCompaction_isDrainedInANamespaceWithANewSession() {
    try (ReplicatedStore manual = open(AutoCompaction.off())) {
      Coordination recipes = manual.namespace("/n/").coordination();
      SharedQueue queue = recipes.queue("q", o -> o.sizeMax(1_000));
      fill(i -> queue.add(""));

      drain(recipes.openSession().queue("q").consumer());

      assertThat(queue.size()).isZero();
      assertThat(manual.status().alarms()).containsExactly(Alarm.NO_SPACE);
      assertThatThrownBy(() -> queue.add("")).isInstanceOf(NoSpaceException.class);
    }
  }

  @Test
  void queue_claimedAndReleasedForever_exhaustsOnlyTheReserve() {
    try (ReplicatedStore manual = open(AutoCompaction.off())) {
      SharedQueue queue = manual.coordination().queue("q");
      queue.add("poison");
      QueueConsumer consumer = queue.consumer();

      fill(i -> consumer.poll().orElseThrow().release());

      assertThat(manual.status().liveBytes()).isBetween(190_000L, 201_000L);
    }
  }

  @Test
  void consumerOfAnEmptyQueue_waits() {
    SharedQueue queue = store.coordination().queue("q");
    fillWithKeys();

    Attempt<Optional<Claim>> taking = Attempt.of(() -> queue.consumer().take(MINUTE));
    taking.awaitWaiting();
    store.kv().delete(KeyRange.prefix("fill"));
    queue.add("item");

    assertThat(taking.value().map(Claim::utf8)).contains("item");
  }

  @Test
  void topic_removesExpiredMessages_andAcceptsNewOnes() {
    Topic<String> topic = store.coordination().topic("t", Codec.utf8(), o -> o.keepFor(MINUTE));
    fill(i -> topic.publish("old"));
    ticker.advance(MINUTE);

    assertThatThrownBy(() -> topic.publish("new")).isInstanceOf(NoSpaceException.class);
    topic.publish("new");

    assertThat(store.kv().range(KeyRange.prefix("/coordination/topic/t/m/")).count()).isEqualTo(1);
  }

  @Test
  void locksAndPermits_areRejected_butCanBeReleased() {
    Coordination recipes = store.coordination();
    HeldLock lock = recipes.lock("held").lock(MINUTE);
    HeldPermits permit = recipes.semaphore("held", 2).acquire(MINUTE);
    fillWithKeys();

    assertThatThrownBy(() -> recipes.lock("l").lock(MINUTE)).isInstanceOf(NoSpaceException.class);
    assertThatThrownBy(() -> recipes.semaphore("s", 2).acquire(MINUTE))
        .isInstanceOf(NoSpaceException.class);
    assertThatThrownBy(() -> recipes.doubleBarrier("d", 2).enter(MINUTE))
        .isInstanceOf(NoSpaceException.class);
    lock.close();
    permit.close();

    assertThat(store.kv().range(KeyRange.prefix("/coordination/")).count()).isZero();
  }

  @Test
  void history_isReclaimable_onlyIfItIsCompactedNearTheQuota() {
    try (ReplicatedStore retaining = open(AutoCompaction.off())) {
      for (ReplicatedStore each : List.of(store, retaining)) {
        each.kv().put("k", "1");
        each.kv().put("k", "2");
      }

      assertThat(store.monitoring().reclaimableBytes()).isEqualTo(store.status().liveBytes() / 2);
      assertThat(retaining.monitoring().reclaimableBytes()).isZero();
    }
  }
}
