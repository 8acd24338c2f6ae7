package io.replistore.raft.callbacks;

import static io.replistore.raft.callbacks.Fault.until;
import static io.replistore.raft.callbacks.Row.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.keyspace.KeyChange;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceWatcher;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceListener;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A failure is logged and the listener is called again, unless it would then miss an event. */
final class ListenerRows {
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private ListenerRows() {}

  private static Runnable putting(ReplicatedStore store) {
    return () -> store.kv().put("/k/a", "" + NUMBERS.incrementAndGet());
  }

  static List<Row> all() {
    return List.of(
        row(
            "ViewListener",
            (store, fault) -> {
              store.watch().view(KeyRange.prefix("/k/")).addListener(update -> fault.raise());
              fault.awaitFurtherCall(putting(store));
            }),
        row(
            "KeySpaceListener",
            (store, fault) -> {
              texts(store).view().addListener(changes -> fault.raise());
              fault.awaitFurtherCall(putting(store));
            }),
        row(
            "ConfigListener",
            (store, fault) -> {
              store
                  .coordination()
                  .config("/k/", values -> values.text("a", ""))
                  .addListener(now -> fault.raise());
              fault.awaitFurtherCall(putting(store));
            }),
        row(
            "LeaderListener",
            (store, fault) -> {
              Election election = store.coordination().election("e");
              election.observe(leader -> fault.raise());
              fault.awaitCall();
              election.worker(leadership -> new CountDownLatch(1).await());
              until(() -> fault.calls() > 1);
            }),
        row(
            "PartitionOwnersListener",
            (store, fault) -> {
              PartitionGroup group = store.coordination().partitions("g", 1);
              group.observe(owners -> fault.raise());
              fault.awaitCall();
              group.join("a", WorkRows.onAssigned(() -> {}));
              until(() -> fault.calls() > 1);
            }),
        row("ServiceListener", ListenerRows::serviceListener),
        row(
            "RegistrationListener",
            (store, fault) -> {
              EphemeralKey key = store.coordination().ephemeralKey("/k/a", "v");
              key.addListener(state -> fault.raise());
              fault.awaitFurtherCall(() -> store.kv().delete("/k/a"));
            }),
        row(
            "LossListener",
            (store, fault) -> {
              Session session = store.coordination().openSession();
              AtomicBoolean isNextCalled = new AtomicBoolean();
              session.onLost(reason -> fault.raise());
              session.onLost(reason -> isNextCalled.set(true));
              session.close();
              fault.awaitCall();
              until(isNextCalled::get);
            }),
        row(
            "TimingListener",
            (store, fault) -> {
              Subscription timing =
                  store
                      .monitoring()
                      .addTimingListener(
                          new TimingListener() {
                            @Override
                            public void onRequest(
                                Operation operation, Throwable failure, long nanos) {
                              fault.raise();
                            }
                          });
              fault.awaitFurtherCall(
                  () -> assertThat(Fault.thrownBy(putting(store)::run)).isNull());
              timing.close();
            }),
        row(
            "WatchListener",
            (store, fault) -> {
              CompletableFuture<Throwable> closed = new CompletableFuture<>();
              store
                  .watch()
                  .prefix(
                      "/k/",
                      signal -> {
                        if (signal instanceof WatchSignal.Closed last) {
                          closed.complete(last.cause());
                        }
                        fault.raise();
                      });
              putting(store).run();
              until(closed::isDone);
              fault.assertIsCauseOf(closed.join());
            }),
        row(
            "KeySpaceWatcher",
            (store, fault) -> {
              Watcher watcher = texts(store).watch(onChanges(change -> fault.raise()));
              putting(store).run();
              until(watcher::isEnded);
            }),
        row(
            "TopicListener",
            (store, fault) -> {
              Topic<String> topic = store.coordination().topic("t", Codec.utf8());
              CompletableFuture<Throwable> closed = subscribe(topic, message -> fault.raise());
              topic.publish("a");
              until(closed::isDone);
              fault.assertIsCauseOf(closed.join());
            }));
  }

  private static KeySpace<String, String> texts(ReplicatedStore store) {
    return store.coordination().keySpace("/k/", Codec.utf8(), Codec.utf8());
  }

  private static void serviceListener(ReplicatedStore store, Fault fault) {
    ServiceRegistry registry = store.coordination().registry("r");
    registry
        .follow("s")
        .addListener(
            new ServiceListener() {
              @Override
              public void onUp(ServiceInstance instance) {
                fault.raise();
              }

              @Override
              public void onDown(ServiceInstance instance) {}
            });
    fault.awaitFurtherCall(() ->
        registry.register(new ServiceInstance("s", "" + NUMBERS.incrementAndGet(), "a", Map.of())));
  }

  static KeySpaceWatcher<String, String> onChanges(Consumer<KeyChange<String, String>> action) {
    return batch -> batch.changes().forEach(action);
  }

  /** Skips undecodable messages. The result completes with the cause of the subscription's end. */
  static CompletableFuture<Throwable> subscribe(Topic<String> topic, Consumer<String> action) {
    CompletableFuture<Throwable> closed = new CompletableFuture<>();
    topic.subscribe(
        TopicStart.oldest(),
        new TopicListener<>() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            batch.messages().forEach(message -> action.accept(message.value()));
          }

          @Override
          public void onGap(TopicGap gap) {}

          @Override
          public void onUndecodable(UndecodableException failure, Revision revision) {}

          @Override
          public void onClosed(Throwable cause) {
            closed.complete(cause);
          }
        });
    return closed;
  }
}
