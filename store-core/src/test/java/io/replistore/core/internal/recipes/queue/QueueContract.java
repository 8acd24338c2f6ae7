package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueItem;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.ManyClientsContract;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The guarantees of queues, on any store. */
public abstract class QueueContract extends ManyClientsContract {
  private static final int CLIENTS = 3;
  private static final int ITEMS = 20;

  /** Processes and completes {@code claim} in one transaction; returns whether that succeeded. */
  private boolean finish(int number, Claim claim) {
    Bytes result = Bytes.utf8("/done/" + claim.utf8());
    return store(number)
        .txn()
        .when(claim.guard(), Compare.version(result).isEqualTo(0))
        .then(Op.put(result, Bytes.utf8("by " + number)))
        .then(claim.completion().toArray(Op[]::new))
        .commit()
        .succeeded();
  }

  private List<String> done() {
    return store(0).kv().range(KeyRange.prefix("/done/")).keyValues().stream()
        .map(KeyValue::keyUtf8)
        .toList();
  }

  @Test
  public void manyProducersAndConsumers_everyItemIsDoneOnce() {
    List<Integer> finished =
        together(
            2 * CLIENTS,
            number -> number < CLIENTS ? produce(number) : consume(number, CLIENTS * ITEMS));

    assertThat(finished.stream().mapToInt(Integer::intValue).sum()).isEqualTo(CLIENTS * ITEMS);
    assertThat(done()).hasSize(CLIENTS * ITEMS);
    assertThat(client(0).queue("q").size()).isZero();
  }

  private int produce(int number) {
    SharedQueue queue = client(number).queue("q");
    IntStream.range(0, ITEMS).forEach(i -> queue.add(number + "-" + i));
    return 0;
  }

  private int consume(int number, int expected) {
    int finished = 0;
    try (QueueConsumer consumer = client(number).queue("q").consumer()) {
      while (done().size() < expected) {
        Optional<Claim> claim = consumer.take(Duration.ofMillis(200));
        if (claim.isPresent() && finish(number, claim.get())) {
          finished++;
        }
      }
    }
    return finished;
  }

  @Test
  public void consumersThatEnd_theirItemsAreRedelivered() {
    SharedQueue queue = client(0).queue("q");
    IntStream.range(0, ITEMS).forEach(i -> queue.add("item-" + i));

    List<Integer> finished =
        together(
            CLIENTS,
            number -> {
              int own = 0;
              while (done().size() < ITEMS) {
                own += finishOneAndLoseOne(number);
              }
              return own;
            });

    assertThat(finished.stream().mapToInt(Integer::intValue).sum()).isEqualTo(ITEMS);
    assertThat(done()).hasSize(ITEMS);
    assertThat(queue.size()).isZero();
  }

  private int finishOneAndLoseOne(int number) {
    try (Session session = client(number).openSession();
        QueueConsumer consumer = session.queue("q").consumer()) {
      Optional<Claim> first = consumer.poll();
      // The second claim, if any, is lost with the session.
      Optional<Claim> _ = consumer.poll();
      return first.isPresent() && finish(number, first.get()) ? 1 : 0;
    }
  }

  @Test
  public void oneConsumer_getsTheItemsInOrder() {
    SharedQueue queue = client(0).queue("q");
    SharedPriorityQueue jobs = client(0).priorityQueue("p");
    for (int i = 0; i < ITEMS; i++) {
      client(i).queue("q").add("item-" + i);
      client(i).priorityQueue("p").add("job-" + i, i % 3);
    }

    assertThat(drain(queue.consumer())).isEqualTo(numbered("item-", ITEMS, 1, 0));
    List<String> expected = new ArrayList<>(numbered("job-", ITEMS, 3, 0));
    expected.addAll(numbered("job-", ITEMS, 3, 1));
    expected.addAll(numbered("job-", ITEMS, 3, 2));
    assertThat(drain(jobs.consumer())).isEqualTo(expected);
  }

  private static List<String> numbered(String prefix, int end, int step, int from) {
    return IntStream.iterate(from, i -> i < end, i -> i + step).mapToObj(i -> prefix + i).toList();
  }

  private static List<String> drain(QueueConsumer consumer) {
    List<String> taken = new ArrayList<>();
    try (consumer) {
      for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
        taken.add(next.get().utf8());
        next.get().complete();
      }
    }
    return taken;
  }

  private boolean commit(int number, QueueAddition addition, Compare... more) {
    return store(number)
        .txn()
        .when(addition.guard().toArray(Compare[]::new))
        .when(more)
        .then(addition.operations().toArray(Op[]::new))
        .commit()
        .succeeded();
  }

  @Test
  public void addition_addsTheItemOnce_andOnlyWithTheTransaction() {
    SharedQueue queue = client(0).queue("q");
    QueueAddition addition = queue.addition("a");

    assertThat(commit(0, addition, Compare.exists(Bytes.utf8("/missing")))).isFalse();
    assertThat(queue.size()).isZero();
    assertThat(commit(0, addition)).isTrue();
    assertThat(commit(0, addition)).isFalse();

    try (QueueConsumer consumer = client(1).queue("q").consumer()) {
      assertThat(consumer.poll().orElseThrow().utf8()).isEqualTo("a");
      assertThat(consumer.poll()).isEmpty();
    }
  }

  @Test
  public void bounded_manyThreadsAndTransactions_fillItExactly() {
    int sizeMax = 150;
    List<Integer> added =
        together(
            10 * CLIENTS,
            thread -> {
              int number = thread % CLIENTS;
              int own = 0;
              try {
                while (true) {
                  SharedQueue queue = client(number).queue("b", o -> o.sizeMax(sizeMax));
                  if (thread % 2 == 0) {
                    queue.add("x");
                    own++;
                  } else if (commit(number, queue.addition("x"))) {
                    own++;
                  }
                }
              } catch (QueueFullException e) {
                assertThat(client(number).queue("b").size()).isEqualTo(sizeMax);
                return own;
              }
            });

    assertThat(added.stream().mapToInt(Integer::intValue).sum()).isEqualTo(sizeMax);
  }

  @Test
  public void bounded_manyProducers_neverExceedsItsLimit() {
    List<Integer> added =
        together(
            CLIENTS,
            number -> {
              SharedQueue queue = client(number).queue("b", o -> o.sizeMax(5));
              int own = 0;
              try {
                while (true) {
                  queue.add("x");
                  own++;
                }
              } catch (QueueFullException e) {
                return own;
              }
            });

    assertThat(added.stream().mapToInt(Integer::intValue).sum()).isEqualTo(5);
    assertThat(client(1).queue("b").size()).isEqualTo(5);
  }

  /** The queue of that kind, which holds at most two items and delivers each at most twice. */
  private static ItemQueue limited(SessionRecipes recipes, ItemOrder kind) {
    UnaryOperator<QueueOptions> options = o -> o.deliveriesMax(2).sizeMax(2);
    return switch (kind) {
      case FIFO -> recipes.queue("q", options);
      case PRIORITY -> recipes.priorityQueue("q", options);
      case DELAY -> recipes.delayQueue("q", options);
    };
  }

  private static void add(ItemQueue queue, String value) {
    if (queue instanceof SharedPriorityQueue jobs) {
      jobs.add(value, 1);
    } else if (queue instanceof SharedDelayQueue reminders) {
      reminders.add(value, Duration.ZERO);
    } else {
      ((SharedQueue) queue).add(value);
    }
  }

  @ParameterizedTest
  @EnumSource(ItemOrder.class)
  public void crashedConsumers_countAsDeliveries_untilTheItemIsADeadLetter(ItemOrder kind) {
    ItemQueue queue = limited(client(0), kind);
    add(queue, "poison");
    add(queue, "good");

    for (int delivery = 1; delivery <= 2; delivery++) {
      try (Session session = client(0).openSession();
          QueueConsumer consumer = limited(session, kind).consumer()) {
        Claim claim = consumer.take(TIMEOUT).orElseThrow();
        assertThat(claim.utf8()).isEqualTo("poison");
        assertThat(claim.deliveries()).isEqualTo(delivery);
      }
    }

    assertThat(drain(limited(client(1), kind).consumer())).containsExactly("good");
    assertThat(drain(limited(client(2), kind).deadLetters().consumer())).containsExactly("poison");
    assertThat(store(0).kv().range(KeyRange.prefix("/coordination/")).keyValues())
        .noneMatch(entry -> entry.keyUtf8().contains("/q/") && !entry.keyUtf8().contains("/line/"));
  }

  @ParameterizedTest
  @EnumSource(ItemOrder.class)
  public void releaseWithDelay_letsOthersPass_andTheLastOneFreesASlot(ItemOrder kind) {
    ItemQueue queue = limited(client(0), kind);
    add(queue, "later");
    add(queue, "poison");

    try (QueueConsumer first = queue.consumer();
        QueueConsumer second = limited(client(1), kind).consumer()) {
      first.take(TIMEOUT).orElseThrow().release(Duration.ofDays(1));
      second.take(TIMEOUT).orElseThrow().release(Duration.ofMillis(1));
      Claim last = await().atMost(TIMEOUT).until(first::poll, Optional::isPresent).orElseThrow();
      assertThat(last.utf8()).isEqualTo("poison");
      assertThat(last.deliveries()).isEqualTo(2);
      assertThatThrownBy(() -> add(queue, "next")).isInstanceOf(QueueFullException.class);

      last.release(Duration.ofDays(1));

      await().atMost(TIMEOUT).until(() -> queue.deadLetters().size() == 1);
      assertThat(second.take(Duration.ZERO)).isEmpty();
      add(queue, "next");
      assertThat(second.take(Duration.ZERO).map(Claim::utf8)).contains("next");
    }
    try (QueueConsumer dead = queue.deadLetters().consumer()) {
      assertThat(dead.peek().map(QueueItem::utf8)).contains("poison");
      assertThat(dead.take(ChronoUnit.FOREVER.getDuration()).map(Claim::deliveries)).contains(1L);
    }
  }

  @Test
  public void interruptedThread_completesItsItem() {
    SharedQueue queue = client(0).queue("q");
    queue.add("a");

    try (QueueConsumer consumer = queue.consumer();
        Claim claim = consumer.take(TIMEOUT).orElseThrow()) {
      Thread.currentThread().interrupt();
      claim.complete();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }

    assertThat(queue.size()).isZero();
  }

  @Test
  public void workers_processEachItemOnce_alsoInTheirOwnTransactions() {
    List<String> handled = new CopyOnWriteArrayList<>();
    List<QueueWorker> workers = new ArrayList<>();
    for (int number = 0; number < CLIENTS; number++) {
      int own = number;
      workers.add(
          client(own)
              .queue("q")
              .worker(
                  claim -> {
                    if (claim.utf8().startsWith("0-") || finish(own, claim)) {
                      handled.add(claim.utf8());
                    }
                  },
                  o -> o.concurrency(3)));
    }

    together(CLIENTS, this::produce);

    await().atMost(TIMEOUT).until(() -> client(0).queue("q").size() == 0);
    workers.forEach(QueueWorker::close);
    assertThat(handled).hasSize(CLIENTS * ITEMS).doesNotHaveDuplicates();
    assertThat(done()).hasSize((CLIENTS - 1) * ITEMS);
  }

  @Test
  public void itemThatKillsItsWorker_isTheOnlyDeadLetter() {
    UnaryOperator<QueueOptions> options = o -> o.deliveriesMax(2);
    SharedQueue queue = client(0).queue("q", options);
    List<String> good = numbered("good-", 7, 1, 0);
    queue.add("poison");
    good.forEach(queue::add);
    Set<String> begun = ConcurrentHashMap.newKeySet();

    // No handler returns in these processes, so all items beside the poison are lost with it.
    for (int expected : new int[] {8, 1}) {
      begun.clear();
      QueueWorker worker;
      try (Session process = client(0).openSession()) {
        worker =
            process
                .queue("q", options)
                .worker(
                    claim -> {
                      begun.add(claim.utf8());
                      new CountDownLatch(1).await();
                    },
                    o -> o.concurrency(8));
        await().atMost(TIMEOUT).until(() -> begun.contains("poison") && begun.size() >= expected);
      }
      worker.close(); // until its threads have ended, they can reserve items in this process
      try (QueueConsumer observer = queue.consumer()) {
        await()
            .atMost(TIMEOUT)
            .until(() -> observer.peek().map(QueueItem::utf8).orElse("").equals("poison"));
      }
    }

    assertThat(drain(queue.consumer())).isEqualTo(good);
    try (QueueConsumer dead = queue.deadLetters().consumer()) {
      DeadLetter letter = dead.peek().orElseThrow().deadLetter().orElseThrow();
      assertThat(letter.deliveries()).isEqualTo(2);
      assertThat(letter.error()).contains("without a release");
    }
  }

  @ParameterizedTest
  @EnumSource(ItemOrder.class)
  public void deadLetter_keepsItsError_andReturnsWithinTheBound(ItemOrder kind) {
    ItemQueue queue = limited(client(0), kind);
    add(queue, "bad");
    try (QueueConsumer consumer = queue.consumer()) {
      consumer.take(TIMEOUT).orElseThrow().release(Duration.ZERO, "first");
      consumer.take(TIMEOUT).orElseThrow().release(Duration.ZERO, "last");
    }
    add(queue, "a");
    add(queue, "b");

    try (QueueConsumer dead = limited(client(1), kind).deadLetters().consumer();
        Claim claim = dead.take(TIMEOUT).orElseThrow()) {
      assertThat(claim.deadLetter().map(DeadLetter::error)).contains("last");
      assertThatThrownBy(claim::redrive).isInstanceOf(QueueFullException.class);
      assertThat(drain(queue.consumer())).containsExactly("a", "b");
      claim.redrive();
      claim.redrive();
    }

    assertThat(queue.deadLetters().size()).isZero();
    assertThat(drain(queue.consumer())).containsExactly("bad");
  }

  @Test
  public void delayed_isTakenWhenDue() {
    SharedDelayQueue queue = client(0).delayQueue("d");
    queue.add("later", Duration.ofDays(1));
    queue.add("soon", Duration.ofMillis(1));

    try (QueueConsumer consumer = client(1).delayQueue("d").consumer()) {
      await()
          .atMost(TIMEOUT)
          .until(() -> consumer.poll().filter(claim -> claim.utf8().equals("soon")).isPresent());
      assertThat(consumer.poll()).isEmpty();
    }
  }
}
