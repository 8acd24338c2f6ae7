package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueProducerTest extends QueueFixture {
  private final QueueKeys keys = ItemOrder.FIFO.keys("q");

  private SharedQueue bounded(long sizeMax) {
    return store.coordination().queue("q", o -> o.sizeMax(sizeMax));
  }

  private boolean commit(QueueAddition... additions) {
    Txn txn = store.txn();
    for (QueueAddition one : additions) {
      txn = txn.when(one.guard().toArray(Compare[]::new)).then(one.operations().toArray(Op[]::new));
    }
    return txn.commit().succeeded();
  }

  /** What a bounded add of 0.4.0 writes, after it has seen the current state. */
  private void addAsPreviousRelease(String id) {
    Revision seen =
        store.kv().get(keys.added()).find().map(KeyValue::modRevision).orElse(Revision.ZERO);
    store
        .txn()
        .when(Compare.modRevision(keys.added()).isEqualTo(seen))
        .then(Op.put(keys.item(id), Bytes.empty()), Op.put(keys.value(id), Bytes.empty()))
        .then(Op.put(keys.added(), Bytes.empty()))
        .commit();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 12})
  void anyProducersAndConsumers_addIsRejectedExactlyAtTheBound(int sizeMax) {
    Random random = new Random(sizeMax);
    List<QueueAddition> prepared = new ArrayList<>();
    for (int step = 0; step < 3_000; step++) {
      boolean isFull = queue.size() == sizeMax;
      boolean isDraining = step / 40 % 2 == 0;
      switch (random.nextInt(isDraining ? 12 : 5)) {
        case 0 -> {
          if (isFull) {
            assertThatThrownBy(() -> bounded(sizeMax).add("x"))
                .isInstanceOf(QueueFullException.class);
          } else {
            bounded(sizeMax).add("x");
          }
        }
        case 1 -> {
          if (!isFull) {
            addAsPreviousRelease("old-" + step);
          }
        }
        case 2 -> {
          if (!isFull) {
            prepared.add(bounded(sizeMax).addition("x"));
            prepared.add(bounded(sizeMax).addition("x"));
            assertThat(commit(bounded(sizeMax).addition("x"))).isTrue();
          }
        }
        case 3 -> {
          if (!prepared.isEmpty()) {
            commit(prepared.remove(random.nextInt(prepared.size())));
          }
        }
        default -> consumer.poll().ifPresent(claim -> claim.complete());
      }
      assertThat(queue.size()).as("at step %d", step).isLessThanOrEqualTo(sizeMax);
    }
  }

  @Test
  void bounded_farFromItsBound_countsOnlyAtTheStart() {
    bounded(1_000).add("a");
    bounded(1_000).add("b");
    QueueCounter counter = QueueCounter.of(((StoreQueue) queue).storage);

    for (int i = 0; i < 100; i++) {
      bounded(1_000).add("x");
      commit(bounded(1_000).addition("y"));
    }

    assertThat(queue.size()).isEqualTo(202);
    assertThat(counter.latest()).map(QueueCount::items).hasValue(1L);
  }

  @Test
  void bounded_aProducerWithoutALimitHasFilledIt_rejects() {
    bounded(4).add("a");
    bounded(4).add("b");

    queue.add("c");
    commit(queue.addition("d"));

    assertThatThrownBy(() -> bounded(4).add("e")).isInstanceOf(QueueFullException.class);
    assertThatThrownBy(() -> bounded(4).addition("e")).isInstanceOf(QueueFullException.class);
  }

  @Test
  void bounded_theLargestBound_doesNotOverflow() {
    for (int i = 0; i < 5; i++) {
      bounded(Long.MAX_VALUE - 1).add("x");
      consumer.poll().filter(claim -> queue.size() > 1).ifPresent(claim -> claim.complete());
    }

    assertThat(commit(bounded(Long.MAX_VALUE - 1).addition("y"))).isTrue();
  }

  @Test
  void additions_inOneTransaction_keepTheirOrder() {
    commit(queue.addition("a"), queue.addition("b"), queue.addition("c"));

    assertThat(List.of(next(consumer), next(consumer), next(consumer)))
        .containsExactly("a", "b", "c");
  }

  @Test
  void additions_twoToABoundedQueue_areRejectedTogether() {
    assertThatThrownBy(() -> commit(bounded(1).addition("a"), bounded(1).addition("b")))
        .isInstanceOf(DuplicateKeyException.class);

    assertThat(queue.size()).isZero();
  }

  @Test
  void addition_keepsPriorityAndDelay() {
    SharedPriorityQueue ranked = store.coordination().priorityQueue("p");
    SharedDelayQueue delayed = store.coordination().delayQueue("d");

    commit(
        ranked.addition("late", 9),
        ranked.addition("first", 1),
        delayed.addition("due", Duration.ofSeconds(3)));

    assertThat(next(ranked.consumer())).isEqualTo("first");
    assertThat(delayed.consumer().poll()).isEmpty();
    clock.advance(Duration.ofSeconds(3));
    assertThat(next(delayed.consumer())).isEqualTo("due");
  }

  private static String next(QueueConsumer from) {
    return from.poll().orElseThrow().utf8();
  }
}
