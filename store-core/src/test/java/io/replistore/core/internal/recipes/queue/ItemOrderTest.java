package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.QueueFullException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The order in which items are taken, and the limit on their number. */
class ItemOrderTest extends QueueFixture {
  @Test
  void sizeMax_reached_rejectsUntilSomethingIsCompleted() {
    SharedQueue small = store.coordination().queue("q", o -> o.sizeMax(2));
    small.add("a");
    small.add("b");
    Claim a = consumer.poll().orElseThrow();

    assertThatThrownBy(() -> small.add("c"))
        .isInstanceOfSatisfying(
            QueueFullException.class, e -> assertThat(e.sizeMax()).isEqualTo(2));
    a.complete();
    small.add("c");

    assertThat(small.size()).isEqualTo(2);
    assertThatThrownBy(() -> store.coordination().queue("q", o -> o.sizeMax(0)))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void priority_lowerNumbersFirst_thenTheOrderOfRevisions() {
    SharedPriorityQueue jobs = store.coordination().priorityQueue("p");
    jobs.add("late", Integer.MAX_VALUE);
    jobs.add("b", 5);
    jobs.add("c", 5);
    jobs.add("a", -1);
    jobs.add("first", Integer.MIN_VALUE);
    jobs.add("zero", 0);
    QueueConsumer worker = jobs.consumer();

    List<String> order = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      order.add(worker.poll().orElseThrow().utf8());
    }

    assertThat(order).containsExactly("first", "a", "zero", "b", "c", "late");
  }

  @Test
  void delay_isDeliveredWhenDue() {
    SharedDelayQueue reminders = store.coordination().delayQueue("d");
    QueueConsumer worker = reminders.consumer();
    reminders.add("later", Duration.ofMinutes(10));
    reminders.add("soon", Duration.ofMinutes(5));
    assertThat(worker.poll()).isEmpty();
    assertThat(worker.peek()).isEmpty();
    assertThat(reminders.size()).isEqualTo(2);
    Taking taking = taking(worker);

    clock.advance(Duration.ofMinutes(5).minusNanos(1));
    assertThat(taking.result()).isNotDone();
    clock.advance(Duration.ofNanos(1));

    assertThat(taking.claim().utf8()).isEqualTo("soon");
    assertThat(worker.poll()).isEmpty();
    reminders.add("now", Duration.ZERO);
    assertThat(worker.poll().orElseThrow().utf8()).isEqualTo("now");
    Taking last = taking(worker);
    clock.advance(Duration.ofMinutes(5));
    assertThat(last.claim().utf8()).isEqualTo("later");
  }

  @Test
  void delay_aNewItemIsDueEarlier_isTakenFirst() {
    SharedDelayQueue reminders = store.coordination().delayQueue("d");
    reminders.add("later", Duration.ofMinutes(10));
    Taking taking = taking(reminders.consumer());

    reminders.add("sooner", Duration.ofNanos(1));
    assertThat(taking.result()).isNotDone();
    clock.advance(Duration.ofMillis(1));

    assertThat(taking.claim().utf8()).isEqualTo("sooner");
  }

  @Test
  void delay_wallClockJumpsAfterSuspend_isDeliveredSoon() {
    AtomicLong slept = new AtomicLong();
    Ticker awake =
        new Ticker() {
          @Override
          public long nanos() {
            return clock.nanos();
          }

          @Override
          public long epochMillis() {
            return clock.epochMillis() + slept.get();
          }

          @Override
          public Timer schedule(Duration delay, Runnable task) {
            return clock.schedule(delay, task);
          }
        };
    try (ReplicatedStore own = InMemoryStore.create(o -> o.ticker(awake))) {
      SharedDelayQueue reminders = own.coordination().delayQueue("d");
      reminders.add("in a while", Duration.ofMinutes(50));
      Taking taking = taking(reminders.consumer());

      slept.set(Duration.ofHours(1).toMillis());
      clock.advance(Duration.ofMinutes(1));

      assertThat(taking.claim().utf8()).isEqualTo("in a while");
    }
  }

  @Test
  void delay_negativeOrTooLong_isRejected() {
    SharedDelayQueue reminders = store.coordination().delayQueue("d");

    for (Duration bad : List.of(Duration.ofNanos(-1), SharedDelayQueue.DELAY_MAX.plusNanos(1))) {
      assertThatThrownBy(() -> reminders.add("x", bad))
          .isInstanceOf(InvalidDurationException.class);
    }
    reminders.add("x", SharedDelayQueue.DELAY_MAX);
    assertThat(reminders.size()).isEqualTo(1);
  }

  @Test
  void malformedKeys_areIgnored() {
    store.kv().put("/coordination/priority-queue/p/item/x", "");
    store.kv().put("/coordination/priority-queue/p/item/wrong!!-id", "");
    SharedPriorityQueue jobs = store.coordination().priorityQueue("p");
    jobs.add("a", 1);

    QueueConsumer worker = jobs.consumer();
    assertThat(worker.poll().orElseThrow().utf8()).isEqualTo("a");
    assertThat(worker.poll()).isEmpty();
  }

  @Test
  void malformedKeys_ofADelayQueue_areIgnored() {
    for (String id : List.of("x", "123e4567-e89b-12d3-a456-426614174000", "01234567012345670-x")) {
      store.kv().put("/coordination/delay-queue/d/item/" + id, "");
    }
    SharedDelayQueue reminders = store.coordination().delayQueue("d");
    reminders.add("now", Duration.ZERO);

    QueueConsumer worker = reminders.consumer();
    assertThat(worker.poll().orElseThrow().utf8()).isEqualTo("now");
    assertThat(worker.poll()).isEmpty();
  }

  @Test
  void nonTextKey_isIgnored() {
    Bytes items = Bytes.utf8("/coordination/queue/q/item/");
    store.kv().put(items.concat(Bytes.of((byte) 0xff)), Bytes.empty());

    assertThat(consumer.poll()).isEmpty();
  }
}
