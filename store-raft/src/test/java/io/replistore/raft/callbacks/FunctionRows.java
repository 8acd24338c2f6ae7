package io.replistore.raft.callbacks;

import static io.replistore.raft.callbacks.Fault.until;
import static io.replistore.raft.callbacks.Row.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoredList;
import io.replistore.api.admin.Admin;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.topic.Topic;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.Watcher;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Functions whose result the store needs. A failure rejects the input, or reaches the caller. */
final class FunctionRows {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private FunctionRows() {}

  static List<Row> all() {
    return List.of(
        row(
            "TestStore.compactBehindWatchers",
            (store, fault) -> {
              try (TestStore test = TestStore.open()) {
                fault.assertPassedOn(() -> test.compactBehindWatchers(other -> fault.raise()));
                Thread.interrupted();
                test.store().kv().put("/reconnected", "");
              }
            }),
        row(
            "ConfigReader",
            (store, fault) -> config(store, values -> fault.parse(values.text("a", "")))),
        row(
            "ConfigValues.parse",
            (store, fault) -> config(store, values -> values.parse("a", fault::parse, ""))),
        row("Codec", (store, fault) -> config(store, values -> values.get("a", codec(fault), ""))),
        row("Codec Codec.as", FunctionRows::keySpace),
        row("Codec", FunctionRows::topic),
        row(
            "Codec.of",
            (store, fault) -> {
              Codec<String> codec = Codec.of(text -> fault.raise(), Bytes::utf8);
              fault.assertPassedOn(() -> store.coordination().topic("t", codec).publish("a"));
            }),
        row(
            "ConfigView.change Admin.change",
            (store, fault) -> {
              ConfigView<String> view =
                  store.coordination().config("/c/", values -> values.text("a", ""));
              fault.assertPassedOn(() -> view.change(edit -> fault.raise()));
              fault.assertPassedOn(() ->
                  store.coordination().admin().change("/c/", Revision.ZERO, edit -> fault.raise()));
              assertThat(view.change(edit -> edit.put("a", "b")).value()).isEqualTo("b");
            }),
        row(
            "options",
            (store, fault) -> {
              fault.assertPassedOn(() -> store.kv().put("/a", "b", options -> fault.raise()));
              fault.assertCauses(
                  () -> store.async().kv().get(Bytes.utf8("/a"), options -> fault.raise()).join());
              fault.assertPassedOn(
                  () -> store.coordination().openSession(options -> fault.raise()));
            }),
        row(
            "StmAction StmFunction",
            (store, fault) -> {
              fault.assertPassedOn(() -> store.coordination().stm().run(txn -> fault.raise()));
              fault.assertPassedOn(() -> store.coordination().stm().call(txn -> fault.raise()));
            }),
        row(
            "KeySpace.update",
            (store, fault) -> {
              KeySpace<String, String> keys =
                  store.coordination().keySpace("/k/", Codec.utf8(), Codec.utf8());
              fault.assertPassedOn(() -> keys.update("a", value -> fault.raise()));
            }),
        row(
            "SharedCounter.updateAndGet",
            (store, fault) -> {
              SharedCounter counter = store.coordination().counter("c");
              fault.assertPassedOn(() -> counter.updateAndGet(number -> fault.<Long>raise()));
              assertThat(counter.addAndGet(1).value()).isEqualTo(1);
            }),
        row(
            "FencedLock.withLockAsync",
            (store, fault) -> {
              FencedLock lock = store.coordination().lock("l");
              fault.assertCauses(() -> lock.withLockAsync(TIMEOUT, held -> fault.raise()).join());
              lock.lock(TIMEOUT).close();
            }),
        row(
            "FencedSemaphore.withPermitsAsync",
            (store, fault) -> {
              FencedSemaphore semaphore = store.coordination().semaphore("s", 1);
              fault.assertCauses(
                  () -> semaphore.withPermitsAsync(1, TIMEOUT, held -> fault.raise()).join());
              semaphore.acquire(1, TIMEOUT).close();
            }),
        row(
            "AdminOptions.new AdminOptions.readable AdminOptions.writable",
            (store, fault) -> {
              Admin reader = store.coordination().admin(o -> o.readable(keys -> fault.raise()));
              fault.assertPassedOn(() -> reader.values("/c/"));
              Admin writer = store.coordination().admin(o -> o.writable(keys -> fault.raise()));
              fault.assertPassedOn(() -> writer.change("/c/", Revision.ZERO, edit -> {}));
            }),
        row(
            "ViewSnapshot.asMap",
            (store, fault) -> {
              store.kv().put("/k/a", "b");
              ViewSnapshot snapshot = store.watch().view(KeyRange.prefix("/k/")).ready().join();
              fault.assertPassedOn(() ->
                  snapshot
                      .asMap(Bytes::utf8, key -> key.utf8(), entry -> fault.raise())
                      .firstEntry());
            }),
        row(
            "StoredList.mapped",
            (store, fault) ->
                fault.assertPassedOn(
                    () -> new OneElement().mapped(element -> fault.raise()).get(0))),
        row(
            "ReplicatedStore.async",
            (store, fault) -> {
              // The write is applied, so its future must not fail.
              store
                  .async(task -> fault.raise())
                  .kv()
                  .put("/a", "b")
                  .whenComplete((put, e) -> Thread.interrupted())
                  .join();
            }));
  }

  private static Codec<String> codec(Fault fault) {
    return Codec.utf8().as(text -> text, fault::parse);
  }

  /** The value is rejected with an alarm, and a later view has the last valid one. */
  private static void config(ReplicatedStore store, ConfigReader<String> reader) {
    store.kv().put("/c/a", "good");
    ConfigView<String> view = store.coordination().config("/c/", reader);
    view.ready().join();
    assertThat(Fault.thrownBy(() -> view.change(edit -> edit.put("a", "bad"))))
        .isInstanceOf(ConfigRejectedException.class);

    store.kv().put("/c/a", "bad");

    until(() ->
        view.rejected().isPresent() && store.status().alarms().contains(Alarm.CONFIG_REJECTED));
    ConfigView<String> later = store.coordination().config("/c/", reader);
    Thread.interrupted();
    assertThat(later.value()).isEqualTo("good");
    store.kv().put("/c/a", "better");
    until(() -> view.value().equals("better") && later.value().equals("better"));
  }

  /**
   * An Error does not show that the entry is undecodable, so the watch ends instead of skipping.
   */
  private static void keySpace(ReplicatedStore store, Fault fault) {
    KeySpace<String, String> keys =
        store.coordination().keySpace("/k/", codec(fault), codec(fault));
    List<Object> changes = new CopyOnWriteArrayList<>();
    Watcher watcher = keys.watch(ListenerRows.onChanges(changes::add));

    keys.put("a", "bad");
    keys.put("bad", "good");
    keys.put("c", "good");

    until(() -> fault.isError() ? watcher.isEnded() : changes.size() == 3);
    fault.assertReportedAs(UndecodableException.class, () -> keys.get("a"));
    fault.assertReportedAs(UndecodableException.class, () -> keys.get("bad"));
  }

  private static void topic(ReplicatedStore store, Fault fault) {
    Topic<String> topic = store.coordination().topic("t", codec(fault));
    List<String> messages = new CopyOnWriteArrayList<>();
    topic.publish("bad");
    CompletableFuture<Throwable> closed = ListenerRows.subscribe(topic, messages::add);

    topic.publish("bad");
    topic.publish("good");

    until(() -> fault.isError() ? closed.isDone() : messages.contains("good"));
  }

  private static final class OneElement extends StoredList<String> {
    @Override
    public String get(int index) {
      return "a";
    }

    @Override
    public int size() {
      return 1;
    }
  }
}
