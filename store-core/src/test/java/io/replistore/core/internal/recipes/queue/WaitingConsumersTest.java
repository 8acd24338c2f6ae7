package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.LossyStore;
import io.replistore.core.internal.recipes.LossyStore.Fate;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.coordination.Recipes.SharedSession;
import io.replistore.core.internal.recipes.queue.QueueFixture.Taking;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many consumers of one process that wait for items of the same queue. */
class WaitingConsumersTest {
  private static final int MANY = 200;

  private final LossyFixture fixture = new LossyFixture();
  private final ReplicatedStore store = fixture.store;
  private final AtomicInteger changes = new AtomicInteger();
  private final SharedQueue queue =
      fixture.recipesOver(new LossyStore(store, this::count).view()).queue("q");
  private final List<QueueConsumer> consumers = new ArrayList<>();

  private Fate count() {
    changes.incrementAndGet();
    return Fate.RESPONDED;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Taking> begin(int count) {
    List<Taking> waiting = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      QueueConsumer consumer = queue.consumer();
      consumers.add(consumer);
      waiting.add(QueueFixture.taking(consumer));
    }
    return waiting;
  }

  @Test
  void manyWaiters_shareOneWatcher() {
    List<Taking> waiting = begin(MANY);

    assertThat(store.metrics().watchers()).isEqualTo(1);

    for (int i = 0; i < MANY; i++) {
      queue.add("item " + i);
      assertThat(waiting.get(i).claim().utf8()).isEqualTo("item " + i);
      waiting.get(i).claim().complete();
    }
    consumers.subList(1, MANY).forEach(QueueConsumer::close);
    assertThat(store.metrics().watchers()).isEqualTo(1);
    consumers.get(0).close();
    RecipeContract.eventually(() -> store.metrics().watchers() == 0);
  }

  @Test
  void itemReleasedByAnotherProcess_oneWaiterTriesToClaimIt() {
    store.kv().put("/coordination/queue/q/line/0000-00", "");
    List<Taking> waiting = begin(10);
    store.kv().put("/coordination/queue/q/value/1", "a");
    changes.set(0);
    store.kv().put(Bytes.utf8("/coordination/queue/q/item/1"), Bytes.empty());
    assertThat(consumers.get(0).peek()).as("all consumers have seen it").isPresent();

    fixture.clock.advance(Duration.ofMillis(100));

    assertThat(waiting.get(0).claim().utf8()).isEqualTo("a");
    assertThat(changes).hasValue(1);
  }

  @Test
  void differentSessions_shareOneWatcher() {
    Session session = store.coordination().openSession();
    Taking own = QueueFixture.taking(session.queue("q").consumer());
    Taking shared = QueueFixture.taking(store.coordination().queue("q").consumer());
    assertThat(store.metrics().watchers()).isEqualTo(1);
    Taking inNamespace = QueueFixture.taking(namespaced().queue("q").consumer());
    QueueFixture.taking(namespaced().queue("q").consumer());
    assertThat(store.metrics().watchers()).isEqualTo(2);
    store.readOnly().coordination().queue("q").consumer().peek();
    store.readOnly().coordination().queue("q").consumer().peek();
    assertThat(store.metrics().watchers()).isEqualTo(3);

    session.close();
    assertThat(own.waiter.failure()).isInstanceOf(SessionLostException.class);
    store.coordination().queue("q").add("a");
    assertThat(shared.claim().utf8()).isEqualTo("a");
    assertThat(inNamespace.result()).isNotDone();
  }

  private Coordination namespaced() {
    return store.namespace("/n/").coordination();
  }

  @Test
  void compactedWhileWaiting_consumersReread() {
    List<Taking> waiting = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      waiting.add(QueueFixture.taking(store.coordination().queue("q").consumer()));
    }
    TestContexts.behindWatchers(
        store,
        () -> {
          waiting.forEach(one -> queue.add("item"));
          store.kv().compact(store.status().revision());
        });

    assertThat(waiting).allSatisfy(one -> assertThat(one.claim().utf8()).isEqualTo("item"));
  }

  @Test
  void watchRejected_theNextCallRetries() {
    AtomicInteger rejections = new AtomicInteger(1);
    ReplicatedStore busy =
        Proxies.of(
            ReplicatedStore.class,
            store,
            (method, args) -> {
              if (method.getName().equals("watch") && rejections.getAndDecrement() > 0) {
                throw new OverloadedException("watchers", 1);
              }
              return Proxies.call(store, method, args);
            });
    QueueConsumer consumer = fixture.recipesOver(busy).queue("q").consumer();
    queue.add("a");

    assertThatThrownBy(consumer::peek).isInstanceOf(OverloadedException.class);

    assertThat(consumer.peek()).isPresent();
  }

  @Test
  void watcherFails_consumersReread() {
    AtomicReference<WatchListener> follower = new AtomicReference<>();
    Watches watches =
        Proxies.of(
            Watches.class,
            store.watch(),
            (method, args) -> {
              follower.set((WatchListener) args[2]);
              return Proxies.call(store.watch(), method, args);
            });
    ReplicatedStore followed =
        Proxies.of(
            ReplicatedStore.class,
            store,
            (method, args) ->
                method.getName().equals("watch") ? watches : Proxies.call(store, method, args));
    QueueConsumer consumer = fixture.recipesOver(followed).queue("q").consumer();
    assertThat(consumer.peek()).isEmpty();
    Taking taking = QueueFixture.taking(consumer);

    follower.get().onSignal(new WatchSignal.Closed(new OutOfMemoryError("as if")));
    queue.add("a");

    assertThat(taking.claim().utf8()).isEqualTo("a");
    assertThat(consumer.poll()).isEmpty();
  }

  @Test
  void assignedWaiterGivesUp_theNextOneGetsTheItem() {
    SessionRegistry context =
        new SessionRegistry(RecipeStores.of(store), TestContexts.of(Runnable::run, fixture.clock));
    SessionSource sessions = new SharedSession(RecipeStores.of(store), new Recipes(context));
    QueueStorage storage = new QueueStorage(sessions, ItemOrder.FIFO, "q", QueueOptions.DEFAULT);
    QueueIndex index = storage.newIndex(false);
    ItemAssigner assigner =
        new ItemAssigner(
            index, new HeldClaims(storage.keys(), index), fixture.clock, "self", () -> {});

    Deadline deadline = Deadline.after(Duration.ofHours(1), fixture.clock);
    List<Waiter> two = Stream.generate(() -> new Waiter(deadline, storage, null)).limit(2).toList();
    Revision added = queue.add("a");
    QueueIndex read = storage.newIndex(false);
    store.kv().range(storage.keys().followed()).keyValues().forEach(entry -> read.put(entry, 0));

    assertThat(two).allSatisfy(waiter -> assertThat(assigner.next(waiter)).isNull());
    index.reset(read, added);
    assigner.match();
    assertThat(assigner.next(two.get(1))).isNull();
    assigner.leave(two.get(0));
    assertThat(assigner.next(two.get(1))).isNotNull();
  }
}
