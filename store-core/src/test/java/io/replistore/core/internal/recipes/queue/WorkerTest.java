package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchSignal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A worker whose requests and handlers fail, on a manual clock. */
class WorkerTest extends WorkerFixture {
  @Test
  void backlog_costsOneWritePerItem() {
    add("a", "b", "c");

    QueueWorker worker = start(1, o -> o, claim -> {});

    awaitIdle();
    assertThat(begun).containsExactly("a", "b", "c");
    assertThat(queue.size()).isZero();
    assertThat(script.count("txn.commit"))
        .as("a place, three claims and the last completion")
        .isEqualTo(5);
    worker.close();
    assertNoLeaks();
  }

  @Test
  void deadLetter_namesTheRootCause() {
    add("bad");
    start(
        1,
        o -> o,
        claim -> {
          throw new IllegalStateException(
              "no stock", new RuntimeException(new IOException("refused")));
        });

    eventually(() -> queue.size() == 0);

    assertThat(deadLetter().error())
        .contains(
            "java.lang.IllegalStateException: no stock; caused by java.io.IOException: refused");
  }

  @Test
  void handlerThrowsAnError_itemBacksOffUntilItIsADeadLetter() {
    add("bad", "good");
    start(
        3,
        o -> o.backoff(SECOND, LONG),
        claim -> assertThat(claim.utf8()).withFailMessage("no good").isEqualTo("good"));
    awaitIdle();
    assertThat(begun).containsExactly("bad", "good");

    clock.advance(SECOND);
    eventually(() -> begun.size() == 3);
    awaitIdle();
    clock.advance(SECOND.minusMillis(1));
    assertThat(queue.consumer().peek()).as("the backoff has doubled").isEmpty();
    assertThat(begun).hasSize(3);
    advanceUntil(() -> queue.size() == 0);

    assertThat(deadLetter().deliveries()).isEqualTo(3);
    assertThat(deadLetter().error()).contains("Error: no good");
  }

  @Test
  void handlerReturnsAfterItsTimeout_deliveryHasFailed() {
    add("slow", "next");
    start(
        1,
        o -> o.itemTimeout(SECOND),
        claim -> {
          try {
            new CountDownLatch(claim.utf8().equals("slow") ? 1 : 0).await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    eventually(() -> begun.size() == 1);

    clock.advance(SECOND);

    eventually(() -> queue.size() == 0);
    assertThat(queue.deadLetters().size()).isOne();
    assertThat(deadLetter().error()).contains("itemTimeout");
  }

  @Test
  void handlersIgnoreInterrupts_areReplaced_untilHealthShowsIt() {
    add("a", "b", "c");
    start(1, o -> o.itemTimeout(SECOND), claim -> gate.join());
    eventually(() -> begun.size() == 1);

    clock.advance(SECOND.plus(HandlerCall.GRACE));
    eventually(() -> begun.size() == 2);
    assertThat(registry.blocked().describe()).isEmpty();
    clock.advance(SECOND.plus(HandlerCall.GRACE));
    assertThat(registry.blocked().describe())
        .startsWith("a worker of queue \"work\" is blocked: 2 handlers hang");
    assertThat(queue.deadLetters().size()).isEqualTo(2);
    assertThat(threads()).isEqualTo(2);

    gate.complete(true);
    eventually(() -> queue.size() == 0 && registry.blocked().isEmpty());
    assertThat(begun).containsExactly("a", "b", "c");
  }

  @Test
  void claimsAreRejected_healthShowsItUntilOneSucceeds() {
    add("a");
    passPlace();
    script.reject("txn.commit", new NoSpaceException(2, 1));
    start(1, o -> o, claim -> gate.join());
    eventually(() -> !registry.blocked().isEmpty());

    advanceUntil(() -> begun.size() == 1);

    assertThat(registry.blocked().describe()).isEmpty();
  }

  @Test
  void permissionIsRevokedAndGranted_healthShowsIt_andTheWorkerResumes() {
    NotPermittedException denied = new NotPermittedException("range", "role");
    start(1, o -> o, claim -> {});
    awaitIdle();
    script.reject("kv.get", denied);
    script.reject("watch.watch", denied);
    script.reject("txn.commit", denied);

    script.endWatchers(new WatchSignal.Closed(denied));
    eventually(() -> registry.blocked().describe().contains("not permitted"));
    add("a");

    advanceUntil(() -> queue.size() == 0 && registry.blocked().isEmpty());
    assertThat(begun).containsExactly("a");
  }

  @Test
  void sessionIsLostWithoutAPermission_theWorkerResumes() {
    start(1, o -> o, claim -> {});
    awaitIdle();
    script.reject("async.leases.grant", new NotPermittedException("grant", "role"));

    defaultSession().close();
    advanceUntil(() -> registry.blocked().describe().contains("not permitted"));
    add("a");

    advanceUntil(() -> queue.size() == 0 && registry.blocked().isEmpty());
  }

  @Test
  void handlerThrowsBecauseItsCompletionFailed_theItemIsRedelivered() {
    add("a");
    passPlace();
    script.pass("txn.commit");
    script.reject("txn.commit", new NoLeaderException());
    start(5, o -> o, Claim::complete);

    advanceUntil(() -> queue.size() == 0);

    assertThat(begun).containsExactly("a", "a");
  }

  @Test
  void close_completionFailsUntilTheDrainTimeout_continuesInTheBackground() {
    add("a");
    QueueWorker worker =
        start(
            1,
            o -> o.drainTimeout(Duration.ZERO),
            claim -> {
              gate.join();
              workers.get(0).close(); // does not wait
            });
    eventually(() -> begun.size() == 1);
    CompletableFuture<Boolean> closed = new CompletableFuture<>();
    script.before(
        "txn.commit",
        () -> {
          closed.join();
          throw new NoLeaderException();
        });
    gate.complete(true);
    eventually(() -> script.count("txn.commit") == 3);

    worker.close();
    closed.complete(true);

    advanceUntil(() -> queue.size() == 0);
  }

  @Test
  void errorInARequest_isRetried() {
    add("a");
    script.reject("txn.commit", new OutOfMemoryError("as if"));
    start(5, o -> o, claim -> {});

    advanceUntil(() -> queue.size() == 0);
  }

  @Test
  void combinedWriteFails_noItemRepeats() {
    add("a", "b", "c");
    passPlace();
    script.pass("txn.commit");
    script.reject("txn.commit", new NoLeaderException());
    script.loseResponse("txn.commit");
    start(1, o -> o, claim -> {});

    advanceUntil(() -> queue.size() == 0);

    assertThat(begun).containsExactly("a", "b", "c");
    assertThat(queue.deadLetters().size()).isZero();
  }

  @Test
  void nextItemGoesElsewhere_thePreviousIsStillCompleted() {
    add("a", "b");
    passPlace();
    script.pass("txn.commit");
    script.before("txn.commit", () -> queue.consumer().poll().orElseThrow().complete());
    start(1, o -> o, claim -> {});

    eventually(() -> queue.size() == 0);

    assertThat(begun).containsExactly("a");
  }

  @Test
  void sessionIsLost_handlerIsInterrupted_andTheNextSessionContinues() {
    add("a");
    start(5, o -> o, claim -> new CountDownLatch(claim.deliveries() == 1 ? 1 : 0).await());
    eventually(() -> begun.size() == 1);

    defaultSession().close();

    advanceUntil(() -> queue.size() == 0);
    assertThat(begun).containsExactly("a", "a");
  }

  @Test
  void close_waitsForTheHandlerAndItsCompletion() {
    add("a", "b");
    QueueWorker worker = start(1, o -> o.drainTimeout(LONG), claim -> gate.join());
    eventually(() -> begun.size() == 1);
    script.reject("txn.commit", new NoLeaderException());
    AtomicLong left = new AtomicLong();
    Thread closing =
        new Thread(() -> {
          worker.close();
          left.set(queue.size());
        });
    closing.start();
    eventually(() -> closing.getState() == Thread.State.TIMED_WAITING);

    gate.complete(true);

    advanceUntil(() -> !closing.isAlive());
    assertThat(left).hasValue(1);
    assertThat(begun).containsExactly("a");
  }

  @Test
  void close_afterTheDrainTimeout_returnsTheItemsWithoutABackoff_andForgivesTheDelivery() {
    add("polite", "deaf");
    QueueWorker worker =
        start(
            2,
            o -> o.concurrency(2).drainTimeout(Duration.ZERO),
            claim -> {
              if (claim.utf8().equals("polite")) {
                gate.get();
              }
              gate.join();
            });
    eventually(() -> begun.size() == 2);

    worker.close();

    QueueConsumer next = store.coordination().queue("work", o -> o.deliveriesMax(2)).consumer();
    List<Claim> again = List.of(next.poll().orElseThrow(), next.poll().orElseThrow());
    assertThat(again)
        .extracting(claim -> claim.utf8() + claim.deliveries())
        .containsExactly("polite2", "deaf2");
    again.forEach(Claim::release);
    assertThat(queue.deadLetters().size()).isZero();
  }

  @Test
  void close_afterTheDrainTimeout_withALimitOfOne_makesADeadLetter() {
    add("payment");
    QueueWorker worker = start(1, o -> o.drainTimeout(Duration.ZERO), claim -> gate.get());
    eventually(() -> begun.size() == 1);

    worker.close();

    assertThat(queue.size()).isZero();
    assertThat(deadLetter().error()).contains("the worker was closed");
  }

  @Test
  void close_duringAClaim_costsTheItemNoDelivery() {
    QueueWorker worker = start(1, o -> o, claim -> {});
    awaitIdle();
    script.after("txn.commit", worker::close);

    add("a");

    eventually(() -> threads() == 0);
    assertThat(begun).isEmpty();
    assertThat(queue.consumer().poll().map(Claim::deliveries)).contains(1L);
  }

  @Test
  void storeCloses_threadsEnd() {
    add("a");
    start(1, o -> o.concurrency(3), claim -> gate.get());
    eventually(() -> begun.size() == 1);

    registry.close();

    eventually(() -> threads() == 0);
    assertThatThrownBy(() -> start(1, o -> o, claim -> {}))
        .isInstanceOf(StoreClosedException.class);
  }

  @Test
  void ownSessionEnds_threadsEnd() {
    try (Session session = recipes.openSession()) {
      workers.add(session.queue("work").worker(claim -> {}));
      awaitIdle();
    }

    eventually(() -> threads() == 0);
  }

  @Test
  void invalidUse_isRejectedAtOnce() {
    assertThatThrownBy(() -> store.readOnly().coordination().queue("work").worker(claim -> {}))
        .isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> queue.worker(claim -> {}, o -> o.concurrency(0)))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> queue.worker(claim -> {}, o -> o.backoff(LONG, SECOND)))
        .hasMessageContaining("backoffMax");
  }

  @Test
  void close_callerIsInterrupted_interruptsTheHandlerAndStaysInterrupted() {
    add("a");
    QueueWorker worker = start(5, o -> o, claim -> new CountDownLatch(1).await());
    eventually(() -> begun.size() == 1);
    Thread.currentThread().interrupt();

    worker.close();

    assertThat(Thread.interrupted()).isTrue();
    eventually(() -> keys("queue/work/claim").isEmpty());
    assertThat(queue.size()).isOne();
  }

  @Test
  void workerOnAnotherInstance_aWaitingConsumerLeavesItANewItemBriefly() {
    addBusyWorker("other");
    QueueFixture.Taking taking = QueueFixture.taking(queue.consumer());
    awaitIdle(2);

    add("a");

    assertThat(queue.consumer().peek()).isPresent();
    clock.advance(Duration.ofMillis(100));
    assertThat(taking.claim().utf8()).isEqualTo("a");
  }

  @Test
  void take_withAPendingInterrupt_writesNothing() {
    add("a", "b");
    QueueConsumer consumer = recipes.queue("work").consumer();
    consumer.take(SECOND).orElseThrow().complete();
    long writes = script.count("txn.commit");

    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> consumer.take(SECOND)).isInstanceOf(UnavailableException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }

    assertThat(script.count("txn.commit") - writes).isZero();
  }

  @Test
  void backgroundWriteKeepsFailing_isRetriedEverySecond() {
    add("a");
    Claim claim = recipes.queue("work").consumer().poll().orElseThrow();
    script.reject("txn.commit", new NoLeaderException());
    for (int i = 0; i < 9; i++) {
      script.reject("async.txn", new NoLeaderException());
    }
    claim.release();

    clock.advance(Duration.ofSeconds(7));

    eventually(() -> keys("queue/work/claim").isEmpty());
  }

  @Test
  void otherInstancesAreBusy_theirShareIsTakenOverWithinTwoSeconds() {
    numbered("busy", 9).forEach(this::addBusyWorker);
    start(1, o -> o, claim -> {});
    awaitIdle(10);
    numbered("item", 60).forEach(queue::add);
    awaitIdle(10);
    assertThat(begun).hasSizeLessThan(30);

    clock.advance(ItemAssigner.TAKEOVER.multipliedBy(4));

    eventually(() -> queue.size() == 0);
  }

  @Test
  void backlog_anUrgentItemDoesNotWaitForItsBusyInstance() {
    SharedPriorityQueue ranked = recipes.priorityQueue("work");
    numbered("busy", 9)
        .forEach(
            name -> store.kv().put(ItemOrder.PRIORITY.keys("work").line(name), Bytes.utf8(name)));
    numbered("low", 3).forEach(value -> ranked.add(value, 2));
    workers.add(
        ranked.worker(claim -> {
          begun.add(claim.utf8());
          gate.join();
        }));
    advanceUntil(() -> begun.size() == 1);
    clock.advance(ItemAssigner.TAKEOVER.multipliedBy(4));
    numbered("urgent", 10).forEach(value -> ranked.add(value, 1));

    gate.complete(true);

    eventually(() -> ranked.size() == 0);
    assertThat(begun.subList(1, 11)).allMatch(value -> value.startsWith("urgent"));
  }

  @Test
  void clockJumpsPastTheItemTimeout_aHealthyHandlerIsNotInterrupted() {
    add("a");
    Thread test = Thread.currentThread();
    AtomicBoolean isAdvancing = new AtomicBoolean();
    start(
        1,
        o -> o,
        claim ->
            eventually(() -> isAdvancing.get() && test.getState() == Thread.State.TIMED_WAITING));
    eventually(() -> begun.size() == 1);

    isAdvancing.set(true);
    clock.advance(Duration.ofHours(1));

    eventually(() -> queue.size() == 0);
    assertThat(queue.deadLetters().size()).isZero();
  }

  @Test
  void handlerCompletesInItsOwnTransaction_theWorkerDoesNotRepeatThat() {
    start(
        1,
        o -> o,
        claim -> {
          script.holdSignals();
          store.txn().when(claim.guard()).then(claim.completion()).commit();
        });
    awaitIdle();

    add("a");

    eventually(() -> queue.size() == 0);
    awaitIdle();
    assertThat(script.count("txn.commit")).as("the place and the claim").isEqualTo(2);
  }

  @Test
  void boundedQueue_keepsItsCountWhileAWorkerRuns_andNoKeyAfterwards() {
    QueueWorker worker = start(1, o -> o, claim -> {});
    store.coordination().queue("work", o -> o.sizeMax(5)).add("a");
    eventually(() -> queue.size() == 0);
    awaitIdle();
    assertThat(store.kv().get("/coordination/queue/work/added").exists()).isTrue();

    worker.close();

    eventually(() -> keys("queue/work").isEmpty());
  }
}
