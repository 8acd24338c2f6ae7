package io.replistore.core.recipes.queue;

import static io.replistore.core.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.recipes.OtherProcess;
import io.replistore.core.recipes.ScriptedFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A worker whose requests and handlers fail, on a manual clock. */
class WorkerTest extends ScriptedFixture {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final SharedQueue queue = store.coordination().queue("work");
  private final List<String> begun = new CopyOnWriteArrayList<>();
  private final List<QueueWorker> workers = new ArrayList<>();

  /** Joining it ignores interrupts. */
  private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

  @AfterEach
  void closeWorkers() {
    gate.complete(true);
    workers.forEach(QueueWorker::close);
    eventually(() -> threads() == 0);
  }

  private static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("replistore-worker-work-"))
        .count();
  }

  private QueueWorker start(
      long deliveriesMax, UnaryOperator<WorkerOptions> options, QueueHandler handler) {
    QueueWorker worker =
        recipes
            .queue("work", o -> o.deliveriesMax(deliveriesMax))
            .worker(
                claim -> {
                  begun.add(claim.utf8());
                  handler.handle(claim);
                },
                options);
    workers.add(worker);
    return worker;
  }

  private void add(String... values) {
    List.of(values).forEach(queue::add);
  }

  private void advanceUntil(Callable<Boolean> condition) {
    eventually(
        () -> {
          boolean isMet = condition.call();
          if (!isMet) {
            clock.advance(BACKOFF);
          }
          return isMet;
        });
  }

  private void awaitIdle() {
    awaitIdle(1);
  }

  private void awaitIdle(int places) {
    eventually(
        () ->
            keys("queue/work/line").size() == places
                && keys("queue/work/claim").isEmpty()
                && Thread.getAllStackTraces().values().stream()
                    .anyMatch(WorkerTest::waitsForAnItem));
  }

  private static boolean waitsForAnItem(StackTraceElement[] stack) {
    return Stream.of(stack)
        .anyMatch(
            frame ->
                frame.getMethodName().equals("sleep")
                    && frame.getClassName().equals(QueueState.class.getName()));
  }

  /** A worker's first write is its place in the line. */
  private void passPlace() {
    script.pass("txn.commit");
  }

  private DeadLetter deadLetter() {
    try (QueueConsumer dead = queue.deadLetters().consumer()) {
      return dead.peek().orElseThrow().deadLetter().orElseThrow();
    }
  }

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
        new Thread(
            () -> {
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

  private static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  private static void rejectBad(Claim claim) {
    if (claim.utf8().startsWith("bad")) {
      throw new IllegalStateException("a bad item");
    }
  }

  /** The place of a worker on another instance that never claims anything. */
  private void addBusyWorker(String instance) {
    store.kv().put("/coordination/queue/work/line/" + instance, instance);
  }

  @Test
  void runsOfBadItems_theGoodOnesFollowInOrder_withoutAPause() {
    List<String> all = new ArrayList<>(numbered("bad", 300));
    all.addAll(numbered("good", 20));
    all.addAll(numbered("bad again", 100));
    all.forEach(queue::add);

    start(5, o -> o, WorkerTest::rejectBad);

    eventually(() -> begun.size() == all.size());
    assertThat(begun).isEqualTo(all);
  }

  @Test
  void workerKeepsFailing_retriesOneItemPerPause_butTakesANewOneAtOnce() {
    numbered("bad", 5).forEach(queue::add);
    start(5, o -> o.backoff(SECOND, SECOND), WorkerTest::rejectBad);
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
    startProbingWithThreeThreads(
        claim -> {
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
    eventually(() -> queue.deadLetters().size() == 3 && threadsIn("sleep") == 3);
    numbered("good", 3).forEach(queue::add);
    eventually(() -> threadsIn("sleep") == 2 && begun.size() == 4);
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
    eventually(() -> begun.size() == 30 && threadsIn("sleep") == 3);
    clock.advance(SECOND);
    eventually(() -> begun.size() > 30 && threadsIn("sleep") == 3);

    add("good");

    eventually(() -> begun.contains("good"));
  }

  @Test
  void workerKeepsFailing_takesAnItemThatWasOnlyForgivenAtOnce() {
    numbered("bad", 5).forEach(queue::add);
    start(5, o -> o, WorkerTest::rejectBad);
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
            o.outage(
                e -> {
                  throw new UnsupportedOperationException("a bug of the application");
                }),
        WorkerTest::rejectBad);

    advanceUntil(() -> registry.blocked().describe().contains("with an outage"));

    assertThat(queue.size()).isOne();
  }

  @Test
  void outage_ofOneItemWhileOthersSucceed_usesUpItsDeliveries() {
    add("bad");
    start(2, o -> o.outage(e -> true), WorkerTest::rejectBad);

    advanceUntil(
        () -> {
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

    start(1, o -> o, WorkerTest::rejectBad);

    eventually(() -> queue.deadLetters().size() == 4);
    assertThat(registry.blocked().describe()).isEmpty();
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
    start(5, o -> o.backoff(SECOND, SECOND), WorkerTest::rejectBad);
    eventually(
        () ->
            begun.size() == 3
                && keys("queue/work/claim").size() == 1
                && Thread.getAllStackTraces().values().stream()
                    .anyMatch(WorkerTest::waitsForAnItem));

    clock.advance(SECOND);

    eventually(() -> begun.size() == 4);
  }

  @Test
  void onlyBadItems_becomeDeadLetters_andTheAlarmLastsUntilASuccess() {
    numbered("bad", 4).forEach(queue::add);
    start(1, o -> o, WorkerTest::rejectBad);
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

    start(5, o -> o.backoff(LONG, LONG), WorkerTest::rejectBad);

    eventually(() -> begun.size() == 3 && keys("queue/work/claim").size() == 1);
    assertThat(busy.poll().map(claim -> claim.utf8() + "/" + claim.deliveries()))
        .contains("bad2/2");
  }

  @Test
  void busyConsumerExists_probesPassTheItemsThatWereSpared() {
    add("held", "bad0", "bad1", "bad2", "bad3", "good");
    assertThat(queue.consumer().poll()).isPresent();
    start(5, o -> o, WorkerTest::rejectBad);

    advanceUntil(() -> begun.contains("good"));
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
  void oneBadItem_raisesNoAlarm() {
    add("bad");
    start(5, o -> o.backoff(SECOND, SECOND), WorkerTest::rejectBad);

    advanceUntil(() -> queue.size() == 0);

    assertThat(begun).hasSize(5);
    assertThat(registry.blocked().describe()).isEmpty();
  }

  @Test
  void anotherWorkerExists_theLastDeliveryIsLeftToIt_forAMinute() {
    addBusyWorker("other");
    add("bad");
    start(3, o -> o.backoff(SECOND, SECOND), WorkerTest::rejectBad);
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
    start(2, o -> o, WorkerTest::rejectBad);

    advanceUntil(() -> begun.size() >= 25);

    assertThat(queue.deadLetters().size()).isZero();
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
        ranked.worker(
            claim -> {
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
