package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.OtherProcess;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A queue with more items than its consumers' index can hold. */
class LongQueueTest extends QueueFixture {
  private static final int KNOWN_ITEMS_MAX = 2;
  private static final int MANY = 7;

  private final QueueStorage storage = storageOver(store, ItemOrder.FIFO);
  private final QueueConsumer small = new StoreQueue.Fifo(storage).consumer();

  /** The queue in another process, which accesses the store through {@code part}. */
  private QueueStorage storageOver(ReplicatedStore part, ItemOrder order) {
    return new QueueStorage(
        new OtherProcess(store, part, clock).sessions(),
        order,
        "q",
        QueueOptions.DEFAULT,
        order.keys("q"),
        KNOWN_ITEMS_MAX,
        null);
  }

  private void addMany() {
    IntStream.range(0, MANY).forEach(i -> queue.add("item " + i));
  }

  @Test
  void index_holdsOnlyTheFirstItems() {
    addMany();
    QueueIndex index = storage.newIndex(false);

    store.kv().range(storage.keys().followed()).keyValues().forEach(entry -> index.put(entry, 0));

    assertThat(index.free()).hasSize(KNOWN_ITEMS_MAX);
  }

  /** Otherwise it would treat newer claims as lost. */
  @Test
  void index_changedWhileTheQueueWasRead_revertsToTheRevisionOfTheRead() {
    QueueIndex index = storage.newIndex(false);
    index.moveTo(Revision.of(5));

    index.reset(storage.newIndex(false), Revision.of(3));

    assertThat(index.revision()).isEqualTo(Revision.of(3));
  }

  @Test
  void poll_getsAllInOrder_includingReleasedItems() {
    addMany();
    List<Claim> claims = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      claims.add(small.poll().orElseThrow());
    }
    assertThat(claims).extracting(Claim::utf8).isSorted().doesNotHaveDuplicates();
    assertThat(small.poll()).isEmpty();

    claims.get(3).release();
    claims.get(1).release();

    assertThat(small.poll().orElseThrow().utf8()).isEqualTo("item 1");
    assertThat(small.poll().orElseThrow().utf8()).isEqualTo("item 3");
    assertThat(small.poll()).isEmpty();
    RecipeContract.eventually(() -> store.metrics().watchers() == 1); // the earlier ones are closed
  }

  /** A change during the read is missing from its result, although the index already had it. */
  @Test
  void awaitRevision_whileTheQueueIsReread_waitsForTheRead() {
    AtomicReference<Runnable> whileReading = new AtomicReference<>(() -> {});
    QueueStorage observed = observed(whileReading);
    QueueConsumer reader = new StoreQueue.Fifo(observed).consumer();
    QueueState state = QueueState.join(observed);
    addMany();
    for (int i = 0; i < KNOWN_ITEMS_MAX; i++) {
      assertThat(reader.poll()).isPresent();
    }
    AtomicReference<Attempt<Boolean>> waiting = new AtomicReference<>();
    whileReading.set(() -> {
      Revision added = queue.add("new");
      state.awaitBriefly(added);
      waiting.set(Attempt.of(() -> state.awaitRevision(added, TIMEOUT, () -> {})));
      waiting.get().awaitWaiting();
      assertThat(waiting.get().isWaiting()).isTrue();
    });

    assertThat(reader.poll()).isPresent();

    assertThat(waiting.get().value()).isTrue();
  }

  /** The queue in a process that runs {@code whileReading} when it reads the queue. */
  private QueueStorage observed(AtomicReference<Runnable> whileReading) {
    ReplicatedStore part =
        reading(stream -> {
          whileReading.getAndSet(() -> {}).run();
          return stream;
        });
    return storageOver(part, ItemOrder.FIFO);
  }

  /** Wraps the store so that {@code change} is applied to each stream. */
  @SuppressWarnings("unchecked")
  private ReplicatedStore reading(UnaryOperator<Stream<KeyValue>> change) {
    KeyValueStore kv =
        Proxies.of(
            KeyValueStore.class,
            store.kv(),
            (method, args) -> {
              Object response = Proxies.call(store.kv(), method, args);
              return method.getName().equals("stream")
                  ? change.apply((Stream<KeyValue>) response)
                  : response;
            });
    return Proxies.of(
        ReplicatedStore.class,
        store,
        (method, args) -> method.getName().equals("kv") ? kv : Proxies.call(store, method, args));
  }

  @Test
  void take_knownItemsAreTakenAndTimeoutElapsed_checksForMoreBeforeItGivesUp() {
    addMany();
    for (int i = 0; i < KNOWN_ITEMS_MAX; i++) {
      assertThat(small.poll()).isPresent();
    }

    assertThat(next(storage, Duration.ZERO, RequestTimeouts.DEFAULT)).isPresent();
  }

  private Optional<Item> next(QueueStorage part, Duration timeout, RequestTimeouts timing) {
    QueueState state = QueueState.join(part);
    Waiter waiter = new Waiter(Deadline.after(timeout, clock), part, null);
    return state.next(waiter, part.sessions().now(), timing, () -> {}, () -> false);
  }

  @Test
  void take_timeoutWhileTheQueueIsRead_givesUpAndTheNextOneContinues() {
    AtomicInteger read = new AtomicInteger();
    Consumer<KeyValue> slowly =
        entry -> {
          read.incrementAndGet();
          clock.advance(Duration.ofSeconds(1));
        };
    QueueStorage slow = storageOver(reading(stream -> stream.peek(slowly)), ItemOrder.FIFO);
    QueueConsumer reader = new StoreQueue.Fifo(slow).consumer();
    for (int i = 0; i < MANY; i++) { // without stamps, so that all have to be read
      String id = "old " + i;
      store
          .txn()
          .then(
              Op.put(slow.keys().item(id), Bytes.empty()),
              Op.put(slow.keys().value(id), Bytes.utf8("item " + i)))
          .commit();
    }

    assertThat(reader.take(Duration.ofSeconds(4))).isEmpty();
    assertThat(reader.take(Duration.ofSeconds(4)).map(Claim::utf8)).contains("item 0");

    assertThat(read).hasValue(MANY);
  }

  @Test
  void take_timeoutWhileAnotherCallReadsTheQueue_givesUp() {
    AtomicReference<Runnable> whileReading = new AtomicReference<>(() -> {});
    QueueStorage observed = observed(whileReading);
    AtomicReference<Optional<Item>> item = new AtomicReference<>();
    RequestTimeouts hurried = () -> Optional.of(Duration.ofNanos(1));
    addMany();
    whileReading.set(() -> item.set(Attempt.of(() -> next(observed, TIMEOUT, hurried)).value()));

    assertThat(new StoreQueue.Fifo(observed).consumer().poll()).isPresent();

    assertThat(item.get()).isEmpty();
  }

  @Test
  void poll_byPriority_readsNoMoreThanTheIndexHolds() {
    AtomicInteger read = new AtomicInteger();
    ReplicatedStore part = reading(stream -> stream.peek(entry -> read.incrementAndGet()));
    StoreQueue.ByPriority ordered =
        new StoreQueue.ByPriority(storageOver(part, ItemOrder.PRIORITY));
    IntStream.range(0, 100).forEach(i -> ordered.add(Bytes.utf8("item " + i), i));
    QueueConsumer reader = ordered.consumer();

    for (int i = 0; i < 20; i++) {
      Claim claim = reader.poll().orElseThrow();
      assertThat(claim.utf8()).isEqualTo("item " + i);
      claim.complete();
    }

    assertThat(read).hasValueLessThan(100);
  }

  @Test
  void take_manyItemsArriveAtOnce_everyWaiterGetsOne() {
    List<Taking> waiting = IntStream.range(0, MANY).mapToObj(i -> taking(small)).toList();

    store
        .txn()
        .then(
            IntStream.range(0, MANY)
                .mapToObj(i -> Op.put(storage.keys().item("item " + i), Bytes.empty()))
                .toArray(Op[]::new))
        .commit();

    assertThat(waiting)
        .extracting(taking -> taking.claim().token())
        .doesNotHaveDuplicates()
        .hasSize(MANY);
  }
}
