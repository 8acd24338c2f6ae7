package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.OtherProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What bad items and outages mean for a worker and for its items. */
class FailingWorkerTest extends WorkerFixture {
  private static void rejectBad(Claim claim) {
    if (claim.utf8().startsWith("bad")) {
      throw new IllegalStateException("a bad item");
    }
  }

  @Test
  void runsOfBadItems_theGoodOnesFollowInOrder_withoutAPause() {
    List<String> all = new ArrayList<>(numbered("bad", 300));
    all.addAll(numbered("good", 20));
    all.addAll(numbered("bad again", 100));
    all.forEach(queue::add);

    start(5, o -> o, FailingWorkerTest::rejectBad);

    eventually(() -> begun.size() == all.size());
    assertThat(begun).isEqualTo(all);
  }

  @Test
  void workerKeepsFailing_retriesOneItemPerPause_butTakesANewOneAtOnce() {
    numbered("bad", 5).forEach(queue::add);
    start(5, o -> o.backoff(SECOND, SECOND), FailingWorkerTest::rejectBad);
    eventually(() -> begun.size() == 5);
    awaitIdle(0);

    clock.advance(SECOND);
    eventually(() -> begun.size() >= 6);
    awaitIdle(0);
    add("good");

    eventually(() -> begun.contains("good"));
    assertThat(begun.indexOf("good")).isEqualTo(6);
  }

  @Test
  void newItemsFailSlowly_onlyOneThreadTakesThem_untilOneSucceeds() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    CountDownLatch together = new CountDownLatch(2);
    startProbingWithThreeThreads(claim -> {
      if (isFirst.getAndSet(false)) {
        gate.join();
      } else {
        together.countDown();
        together.await();
      }
    });

    gate.complete(true);

    eventually(() -> queue.size() == 0);
  }

  @Test
  void close_workerKeepsFailing_endsItsWaitingThreadsAndItsAlarm() {
    QueueWorker worker = startProbingWithThreeThreads(claim -> new CountDownLatch(1).await());

    worker.close();

    eventually(() -> threadsIn("sleep") == 0);
    assertThat(registry.blocked().describe()).isEmpty();
  }

  private static boolean allSlotsSleepExcept(int busy) {
    long sleeping = threadsIn("sleep");
    return sleeping > 0 && slots() == sleeping + busy;
  }

  /** Returns when one thread handles the first of three good items, which follow three bad ones. */
  private QueueWorker startProbingWithThreeThreads(QueueHandler good) {
    Semaphore failures = new Semaphore(0);
    numbered("bad", 3).forEach(queue::add);
    QueueWorker worker =
        start(
            1,
            o -> o.concurrency(3).drainTimeout(Duration.ofMillis(1)),
            claim -> {
              failures.acquire(claim.utf8().startsWith("bad") ? 1 : 0);
              rejectBad(claim);
              good.handle(claim);
            });
    eventually(() -> begun.size() == 3);
    clock.advance(SECOND);
    failures.release(3);
    eventually(() -> queue.deadLetters().size() == 3 && allSlotsSleepExcept(0));
    numbered("good", 3).forEach(queue::add);
    eventually(() -> allSlotsSleepExcept(1) && begun.size() == 4);
    return worker;
  }

  @Test
  void workerKeepsFailing_moreRetriesThanItsIndexHolds_takesNewItemsAtOnce() {
    numbered("bad", 30).forEach(queue::add);
    QueueStorage small =
        new QueueStorage(
            new OtherProcess(store, store, clock).sessions(),
            ItemOrder.FIFO,
            "work",
            QueueOptions.DEFAULT,
            ItemOrder.FIFO.keys("work"),
            8,
            null);
    QueueHandler handler =
        claim -> {
          begun.add(claim.utf8());
          rejectBad(claim);
        };
    workers.add(StoreWorker.start(small, handler, WorkerOptions.DEFAULT.concurrency(3)));
    eventually(() -> begun.size() == 30 && allSlotsSleepExcept(0));
    clock.advance(SECOND);
    eventually(() -> begun.size() > 30 && allSlotsSleepExcept(0));

    add("good");

    eventually(() -> begun.contains("good"));
  }

  @Test
  void workerKeepsFailing_takesAnItemThatWasOnlyForgivenAtOnce() {
    numbered("bad", 5).forEach(queue::add);
    start(5, o -> o, FailingWorkerTest::rejectBad);
    eventually(() -> begun.size() == 5);
    QueueKeys keys = ItemOrder.FIFO.keys("work");

    store
        .txn()
        .then(
            Op.put(
                keys.item("interrupted"),
                Deliveries.NONE.nextForgiven().releasedUntil(0).toBytes()),
            Op.put(keys.value("interrupted"), Bytes.utf8("good")))
        .commit();

    eventually(() -> begun.contains("good"));
  }

  @Test
  void badItem_afterAnOutage_endsThePause() {
    numbered("down", 3).forEach(queue::add);
    add("bad", "good");
    start(
        5,
        o -> o.outage(e -> e instanceof IOException),
        claim -> {
          rejectBad(claim);
          if (claim.utf8().startsWith("down") && claim.deliveries() == 1) {
            throw new IOException("refused");
          }
        });
    eventually(() -> begun.size() == 3);
    awaitIdle(0);
    assertThat(begun).hasSize(3);

    clock.advance(SECOND);

    eventually(() -> queue.size() == 1);
  }

  @Test
  void forgivenOutage_thenAFailureElsewhere_leavesNoDeliveryToThatPeer() {
    WorkerPace pace = new WorkerPace(clock, WorkerOptions.DEFAULT.outage(e -> true), 2);
    Item first = itemWith(Deliveries.NONE);
    for (int i = 0; i < 3; i++) {
      assertThat(pace.onFailure(first, WorkerPace.Failure.OUTAGE, new IOException(), 0, true))
          .isTrue();
    }

    assertThat(pace.hasJustFailed(itemWith(Deliveries.NONE.next()))).isFalse();
  }

  private static Item itemWith(Deliveries state) {
    return new Item("id", Revision.of(1), Revision.of(1), state, ItemOrder.ALWAYS_DUE, 0);
  }

  @Test
  void outageOption_throws_theItemIsKept_andTheAlarmNamesTheOutage() {
    add("bad");
    start(
        2,
        o ->
            o.outage(e -> {
              throw new UnsupportedOperationException("a bug of the application");
            }),
        FailingWorkerTest::rejectBad);

    advanceUntil(() -> registry.blocked().describe().contains("with an outage"));

    assertThat(queue.size()).isOne();
  }

  @Test
  void outage_ofOneItemWhileOthersSucceed_usesUpItsDeliveries() {
    add("bad");
    start(2, o -> o.outage(e -> true), FailingWorkerTest::rejectBad);

    advanceUntil(() -> {
      if (queue.size() < 2) {
        add("good");
      }
      return queue.deadLetters().size() == 1;
    });

    assertThat(deadLetter().deliveries()).as("the first is forgiven").isGreaterThan(2);
  }

  @Test
  void badItemsBetweenGoodOnes_raiseNoAlarm() {
    add("bad0", "bad1", "good", "bad2", "bad3");

    start(1, o -> o, FailingWorkerTest::rejectBad);

    eventually(() -> queue.deadLetters().size() == 4);
    assertThat(registry.blocked().describe()).isEmpty();
  }

  private static long threadsIn(String method) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getName().startsWith("replistore-worker-work-"))
        .filter(
            thread -> Stream.of(thread.getValue()).anyMatch(f -> f.getMethodName().equals(method)))
        .count();
  }

  @Test
  void busyConsumerExists_theNextProbeFollowsThePause() {
    add("held", "bad0", "bad1", "bad2");
    assertThat(queue.consumer().poll()).isPresent();
    start(5, o -> o.backoff(SECOND, SECOND), FailingWorkerTest::rejectBad);
    eventually(() ->
        begun.size() == 3
            && keys("queue/work/claim").size() == 1
            && Thread.getAllStackTraces().values().stream()
                .anyMatch(WorkerFixture::waitsForAnItem));

    clock.advance(SECOND);

    eventually(() -> begun.size() == 4);
  }

  @Test
  void onlyBadItems_becomeDeadLetters_andTheAlarmLastsUntilASuccess() {
    numbered("bad", 4).forEach(queue::add);
    start(1, o -> o, FailingWorkerTest::rejectBad);
    eventually(() -> queue.deadLetters().size() == 4 && keys("queue/work/line").isEmpty());

    advanceUntil(() -> keys("queue/work/line").size() == 1);
    assertThat(registry.blocked().describe()).contains("its handler keeps failing", "a bad item");

    add("good");
    eventually(() -> registry.blocked().isEmpty());
  }

  @Test
  void handlerClosesItsClaimAndThrows_theWorkerKeepsFailing() {
    numbered("bad", 3).forEach(queue::add);

    start(
        1,
        o -> o,
        claim -> {
          try (claim) {
            rejectBad(claim);
          }
        });

    eventually(() -> registry.blocked().describe().contains("its handler keeps failing"));
  }

  @Test
  void busyConsumerExists_anItemIsSpared_andAvailableAtOnce() {
    add("held", "bad0", "bad1", "bad2");
    QueueConsumer busy = queue.consumer();
    assertThat(busy.poll()).isPresent();

    start(5, o -> o.backoff(LONG, LONG), FailingWorkerTest::rejectBad);

    eventually(() -> begun.size() == 3 && keys("queue/work/claim").size() == 1);
    assertThat(busy.poll().map(claim -> claim.utf8() + "/" + claim.deliveries()))
        .contains("bad2/2");
  }

  @Test
  void busyConsumerExists_probesPassTheItemsThatWereSpared() {
    add("held", "bad0", "bad1", "bad2", "bad3", "good");
    assertThat(queue.consumer().poll()).isPresent();
    start(5, o -> o, FailingWorkerTest::rejectBad);

    advanceUntil(() -> begun.contains("good"));
  }

  @Test
  void oneBadItem_raisesNoAlarm() {
    add("bad");
    start(5, o -> o.backoff(SECOND, SECOND), FailingWorkerTest::rejectBad);

    advanceUntil(() -> queue.size() == 0);

    assertThat(begun).hasSize(5);
    assertThat(registry.blocked().describe()).isEmpty();
  }

  @Test
  void anotherWorkerExists_theLastDeliveryIsLeftToIt_forAMinute() {
    addBusyWorker("other");
    add("bad");
    start(3, o -> o.backoff(SECOND, SECOND), FailingWorkerTest::rejectBad);
    advanceUntil(() -> begun.size() == 2);
    awaitIdle(2);
    clock.advance(Duration.ofSeconds(30));
    awaitIdle(2);
    assertThat(begun).hasSize(2);

    clock.advance(Duration.ofMinutes(1));

    eventually(() -> queue.deadLetters().size() == 1);
  }

  @Test
  void anotherWorkerExists_aWorkerThatKeepsFailingCostsNoDelivery() {
    addBusyWorker("other");
    numbered("bad", 10).forEach(queue::add);
    start(2, o -> o, FailingWorkerTest::rejectBad);

    advanceUntil(() -> begun.size() >= 25);

    assertThat(queue.deadLetters().size()).isZero();
  }
}
