package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.OtherProcess;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Delivery counts, delayed releases and dead letters, on a manual clock. */
class RedeliveryTest extends QueueFixture {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final QueueKeys KEYS = ItemOrder.FIFO.keys("q");

  private QueueStorage otherProcess(int knownItemsMax) {
    return new QueueStorage(
        new OtherProcess(store, store, clock).sessions(),
        ItemOrder.FIFO,
        "q",
        QueueOptions.DEFAULT,
        ItemOrder.FIFO.keys("q"),
        knownItemsMax,
        null);
  }

  private KeyValue onlyItem() {
    return store.kv().range(KEYS.items()).keyValues().get(0);
  }

  @Test
  void delayEnds_wakesAWaitingConsumer() {
    queue.add("a");
    consumer.poll().orElseThrow().release(SECOND);
    Taking taking = taking(consumer);

    clock.advance(SECOND.minusMillis(1));
    assertThat(consumer.peek()).isEmpty();
    assertThat(taking.result()).isNotDone();
    clock.advance(Duration.ofMillis(1));

    assertThat(taking.claim().deliveries()).isEqualTo(2);
  }

  @Test
  void delayEnds_itemHasItsFormerPosition() {
    queue.add("a");
    queue.add("b");
    Claim first = consumer.poll().orElseThrow();
    first.release(SECOND);

    clock.advance(SECOND);

    assertThat(consumer.poll().map(Claim::added)).contains(first.added());
  }

  @Test
  void moreDelayedItemsThanTheIndexHolds_eachReturnsOnTime() {
    int items = 12;
    IntStream.range(0, items).forEach(i -> queue.add("" + i));
    QueueConsumer small = new StoreQueue.Fifo(otherProcess(4)).consumer();
    for (int i = 0; i < items; i++) {
      small.poll().orElseThrow().release(SECOND.multipliedBy(items - i));
    }

    for (int i = items - 1; i >= 0; i--) {
      assertThat(small.poll()).isEmpty();
      Taking taking = taking(small);
      clock.advance(SECOND);
      assertThat(taking.claim().utf8()).isEqualTo("" + i);
      taking.claim().complete();
    }
  }

  @Test
  void staleIndex_cannotClaimADelayedItem() {
    queue.add("a");
    QueueStorage storage = otherProcess(4);
    QueueState state = QueueState.join(storage);
    Item stale = state.first(() -> {}, false).orElseThrow();
    consumer.poll().orElseThrow().release(SECOND);

    Claimer claimer =
        new Claimer(
            storage,
            state,
            new Claimer.Caller(storage.sessions().now(), RequestTimeouts.DEFAULT, false, null),
            stale);

    assertThat(claimer.claim(null)).isNull();
  }

  @Test
  void take_movesAnItemThatUsedUpItsDeliveries_andKeepsWaiting() {
    SharedQueue limited = store.coordination().queue("q", o -> o.deliveriesMax(1));
    queue.add("poison");
    consumer.poll().orElseThrow().release();

    Taking taking = taking(limited.consumer());
    queue.add("good");

    assertThat(taking.claim().utf8()).isEqualTo("good");
    assertThat(queue.deadLetters().size()).isEqualTo(1);
  }

  @Test
  void itemNearTheRequestLimit_becomesADeadLetter() {
    SharedQueue limited = store.namespace("/n/").coordination().queue("q", o -> o.deliveriesMax(1));
    limited.add("x".repeat(StoreLimits.DEFAULT.requestBytesMax() - 300));

    limited.consumer().poll().orElseThrow().release();

    assertThat(limited.size()).isZero();
    assertThat(limited.deadLetters().size()).isEqualTo(1);
  }

  @Test
  void deadLetter_isNoCompletionInTheHistory() {
    queue.add("a");
    String id = KEYS.id(onlyItem().key());
    Claim claim =
        store.coordination().queue("q", o -> o.deliveriesMax(1)).consumer().poll().orElseThrow();

    claim.release();

    assertThat(otherProcess(4).isCompleted(id, ((StoreClaim) claim).since())).isFalse();
  }

  @Test
  void completionWithTheThreeDeletesOfOlderVersions_leavesNoKey() {
    queue.add("a");
    consumer.poll().orElseThrow().release(SECOND);
    String id = KEYS.id(onlyItem().key());

    store
        .txn()
        .then(Op.delete(KEYS.item(id)), Op.delete(KEYS.value(id)), Op.delete(KEYS.claim(id)))
        .commit();

    assertThat(keys()).isZero();
  }

  @Test
  void unreadableCount_startsAgain() {
    queue.add("a");
    store.kv().put(onlyItem().key(), Bytes.utf8("9".repeat(30)));

    assertThat(consumer.poll().map(Claim::deliveries)).contains(1L);
  }

  @Test
  void invalidArguments_areRejected_andTheClaimStaysHeld() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();

    assertThatThrownBy(() -> claim.release(SECOND.negated()))
        .isInstanceOf(InvalidDurationException.class);
    assertThatThrownBy(() -> claim.release(Duration.ofDays(3651)))
        .isInstanceOf(InvalidDurationException.class);
    assertThatThrownBy(() -> QueueOptions.DEFAULT.deliveriesMax(0))
        .isInstanceOf(InvalidArgumentException.class);
    assertThat(claim.isHeld()).isTrue();
  }
}
