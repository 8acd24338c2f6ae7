package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.OtherProcess;
import io.replistore.core.internal.recipes.TestContexts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Consumers that wait, die, lose their sessions, and close. */
class QueueConsumerTest extends QueueFixture {
  @Test
  void take_waitsForAnItem() {
    Taking taking = taking(consumer);
    assertThat(taking.result()).isNotDone();

    queue.add("a");

    assertThat(taking.claim().utf8()).isEqualTo("a");
    taking.claim().complete();
    assertThat(keys()).as("the line is empty too").isZero();
  }

  @Test
  void take_timeout_leavesTheLine() {
    Taking taking = taking(consumer);
    clock.advance(TIMEOUT.minusMillis(1));
    assertThat(taking.result()).isNotDone();

    clock.advance(Duration.ofMillis(1));

    assertThat(taking.result()).succeedsWithin(PATIENCE).isEqualTo(false);
    assertThat(keys()).isZero();
  }

  @Test
  void take_interrupted_leavesTheLine() {
    Taking taking = taking(consumer);

    taking.waiter.interrupt();

    assertThat(taking.waiter.failure()).isExactlyInstanceOf(UnavailableException.class);
    assertThat(taking.waiter.wasInterrupted()).isTrue();
    assertThat(keys()).isZero();
  }

  @Test
  void take_manyWaiters_getOneEachInFifoOrder() {
    List<Taking> waiting = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      waiting.add(taking(new OtherProcess(store, clock).recipes().queue("q").consumer()));
    }
    Revision before = store.status().revision();

    queue.add("a");
    assertThat(waiting.get(0).claim().utf8()).isEqualTo("a");
    queue.add("b");
    assertThat(waiting.get(1).claim().utf8()).isEqualTo("b");
    queue.add("c");
    assertThat(waiting.get(2).claim().utf8()).isEqualTo("c");

    // One revision per item and one per claim: the other waiters made no attempt.
    assertThat(store.status().revision().value()).isEqualTo(before.value() + 6);
  }

  @Test
  void take_theFirstInTheLineIsPaused_theNextTakesIt() {
    OtherProcess paused = new OtherProcess(store, clock);
    Session session = paused.recipes().openSession();
    // An entry in the line whose consumer is inactive.
    store
        .kv()
        .put(
            Bytes.utf8("/coordination/queue/q/line/0000-00"),
            Bytes.empty(),
            o -> o.lease(session.lease()));
    Taking taking = taking(consumer);

    queue.add("a");
    assertThat(taking.result()).isNotDone();
    clock.advance(Duration.ofMillis(100));

    assertThat(taking.claim().utf8()).isEqualTo("a");
  }

  @Test
  void oneConsumer_manyThreads_eachGetsItsOwn() {
    List<Taking> waiting = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      waiting.add(taking(consumer));
    }

    for (int i = 0; i < 4; i++) {
      queue.add("item " + i);
    }
    clock.advance(Duration.ofSeconds(1));

    assertThat(waiting).extracting(taking -> taking.claim().utf8()).doesNotHaveDuplicates();
  }

  @Test
  void consumerDies_itemIsRedelivered_andTheConsumerIsFenced() {
    queue.add("a");
    queue.add("b");
    OtherProcess dying = new OtherProcess(store, clock);
    Claim lost = dying.recipes().queue("q").consumer().poll().orElseThrow();
    List<LossReason> losses = new ArrayList<>();
    lost.onLost(losses::add);
    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("b");
    Taking taking = taking(consumer);

    dying.pause();
    clock.advance(TTL);

    assertThat(taking.claim().utf8()).isEqualTo("a");
    assertThat(lost.isHeld()).isFalse();
    assertThat(store.txn().when(lost.guard()).then(Op.put("x", "y")).commit().succeeded())
        .isFalse();
    assertThatThrownBy(lost::complete).isInstanceOf(HoldLostException.class);
    lost.close();
    assertThat(taking.claim().isHeld()).isTrue();
    dying.wakeUp();
    assertThat(losses).hasSize(1);
  }

  @Test
  void ownSession_closed_releasesAllItems() {
    queue.add("a");
    queue.add("b");
    Session session = store.coordination().openSession();
    QueueConsumer own = session.queue("q").consumer();
    Claim a = own.poll().orElseThrow();
    assertThat(own.poll()).isPresent();
    assertThat(consumer.poll()).isEmpty();

    session.close();

    assertThat(a.isHeld()).isFalse();
    assertThatThrownBy(() -> own.poll()).isInstanceOf(HoldLostException.class);
    assertThatThrownBy(() -> own.take(TIMEOUT)).isInstanceOf(HoldLostException.class);
    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("a");
    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("b");
  }

  @Test
  void take_sessionEndsWhileItWaits_reportsIt() {
    Session session = store.coordination().openSession();
    Taking taking = taking(session.queue("q").consumer());

    session.close();

    assertThat(taking.waiter.failure()).isInstanceOf(HoldLostException.class);
  }

  @Test
  void defaultSession_lost_isReplaced() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    store.leases().list().leases().forEach(store.leases()::revoke);
    assertThat(claim.isHeld()).as("the deletion of its key was observed").isFalse();

    assertThatThrownBy(() -> consumer.poll()).isInstanceOf(HoldLostException.class);

    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("a");
  }

  @Test
  void consumerClosed_rejectsAndWakes_claimsStay() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    Taking taking = taking(consumer);

    consumer.close();
    consumer.close();

    assertThat(taking.waiter.failure()).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(consumer::poll).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(consumer::peek).isInstanceOf(IllegalStateException.class);
    assertThat(claim.isHeld()).isTrue();
    claim.complete();
    assertThat(keys()).isZero();
  }

  @Test
  void consumerClosed_claimIsCompletedByATransaction_detectsItAndStopsWatching() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    consumer.close();
    assertThat(store.metrics().watchers()).isEqualTo(1);

    store.txn().when(claim.guard()).then(claim.completion().toArray(Op[]::new)).commit();

    assertThat(claim.isHeld()).isFalse();
    assertThat(store.metrics().watchers()).isZero();
  }

  @Test
  void storeClosed_wakesAndRejects() {
    Taking taking = taking(consumer);

    store.close();

    assertThat(taking.waiter.failure())
        .isInstanceOfAny(StoreClosedException.class, HoldLostException.class);
    assertThatThrownBy(() -> queue.add("a")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(consumer::poll).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(queue::size).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void compactedWhileIdle_consumerRereads() {
    queue.add("a");
    Claim a = consumer.poll().orElseThrow();
    TestContexts.behindWatchers(
        store,
        () -> {
          queue.add("b");
          store.kv().delete(KeyRange.prefix("/coordination/queue/q/claim/"));
          queue.add("c");
          store.kv().compact(store.status().revision());
        });

    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("a");
    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("b");
    assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("c");
    assertThat(a.isHeld()).isFalse();
  }
}
