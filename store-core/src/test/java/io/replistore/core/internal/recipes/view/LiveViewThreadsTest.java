package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Views on a store with real threads. */
class LiveViewThreadsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final KeyRange RANGE = KeyRange.prefix("/a/");

  private final ReplicatedStore store =
      InMemoryStore.create(o -> o.limits(StoreLimits.builder().watcherBacklogEventsMax(4).build()));
  private final CountDownLatch released = new CountDownLatch(1);

  @AfterEach
  void close() {
    released.countDown();
    store.close();
  }

  private void block() {
    try {
      released.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void listener_thatBlocks_delaysNeitherTheViewNorOtherListeners() {
    LiveView view = store.watch().view(RANGE);
    RecordingListener slow =
        new RecordingListener() {
          @Override
          public void onChanged(ViewUpdate update) {
            block();
            super.onChanged(update);
          }
        };
    RecordingListener quick = new RecordingListener();
    view.addListener(slow);
    view.addListener(quick);
    Revision last = Revision.ZERO;
    for (int i = 0; i < 50; i++) {
      last = store.kv().put("/a/" + i % 10, "v" + i).revision();
    }

    assertThat(view.await(last)).succeedsWithin(TIMEOUT);
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(quick.map).hasSize(10));
    assertThat(slow.map).isEmpty();
    released.countDown();
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(slow.map).isEqualTo(map(view)));
    assertThat(slow.misfits).isEmpty();
    assertThat(quick.misfits).isEmpty();
  }

  private static NavigableMap<Bytes, KeyValue> map(LiveView view) {
    NavigableMap<Bytes, KeyValue> map = new TreeMap<>();
    view.snapshot().forEach(entry -> map.put(entry.key(), entry));
    return map;
  }

  @Test
  void manyViews_listenersBlock_stillAdvance() {
    List<LiveView> views = new ArrayList<>();
    List<RecordingListener> listeners = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      LiveView view = store.watch().view(RANGE);
      RecordingListener listener = new RecordingListener();
      view.addListener(listener);
      views.add(view);
      listeners.add(listener);
      assertThat(view.ready()).succeedsWithin(TIMEOUT);
    }
    CountDownLatch blocked = new CountDownLatch(2);
    for (int i = 0; i < 2; i++) {
      store
          .watch()
          .key(
              "/hold",
              signal -> {
                blocked.countDown();
                block();
              });
    }
    store.kv().put("/hold", "now");
    await().atMost(TIMEOUT).until(() -> blocked.getCount() == 0);
    for (int i = 0; i < 50; i++) {
      store.kv().put("/a/" + i, "v");
    }
    store.kv().delete(KeyRange.prefix("/a/1"));
    Revision last = store.kv().put("/a/z", "v").revision();

    List<KeyValue> expected = store.kv().range(RANGE).keyValues();
    for (int i = 0; i < views.size(); i++) {
      assertThat(views.get(i).await(last)).succeedsWithin(TIMEOUT);
      assertThat(views.get(i).snapshot()).containsExactlyElementsOf(expected);
      RecordingListener listener = listeners.get(i);
      await().atMost(TIMEOUT).until(() -> List.copyOf(listener.map.values()).equals(expected));
      assertThat(listener.map.values()).containsExactlyElementsOf(expected);
      assertThat(listener.misfits).isEmpty();
    }
    released.countDown();
  }

  @Test
  void views_withConcurrentWritersAndCompaction_convergeToTheStore() {
    List<LiveView> views = new ArrayList<>();
    List<RecordingListener> listeners = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      LiveView view = store.watch().view(RANGE);
      RecordingListener listener = new RecordingListener();
      view.addListener(listener);
      views.add(view);
      listeners.add(listener);
    }
    List<CompletableFuture<Void>> writers = new ArrayList<>();
    for (int w = 0; w < 3; w++) {
      int writer = w;
      writers.add(
          OwnThread.run(() -> {
            for (int i = 0; i < 2_000; i++) {
              String key = "/a/" + (i * 7 + writer) % 50;
              Revision now =
                  i % 5 == 0
                      ? store.kv().delete(key).header().revision()
                      : store.kv().put(key, "v" + i).revision();
              if (writer == 0 && i % 20 == 0) {
                store.kv().compact(now);
              }
            }
          }));
    }
    writers.forEach(writer -> assertThat(writer).succeedsWithin(TIMEOUT));
    Revision last = store.kv().put("/a/last", "x").revision();
    List<KeyValue> expected = store.kv().range(RANGE).keyValues();
    for (int i = 0; i < views.size(); i++) {
      assertThat(views.get(i).await(last).join()).containsExactlyElementsOf(expected);
      RecordingListener listener = listeners.get(i);
      LiveView view = views.get(i);
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(listener.map).isEqualTo(map(view)));
      assertThat(listener.misfits).isEmpty();
    }
  }

  @Test
  void firstRead_insideAListener_waitsForTheLoad() {
    CompletableFuture<Boolean> found = new CompletableFuture<>();
    store
        .watch()
        .view(RANGE)
        .addListener(_ -> found.complete(store.watch().view(RANGE).get("/a/1").isPresent()));
    store.kv().put("/a/1", "x");

    assertThat(found).succeedsWithin(TIMEOUT).isEqualTo(true);
  }

  @Test
  void storeClose_waitsForAListenerThatRuns() throws InterruptedException {
    LiveView view = store.watch().view(RANGE);
    CountDownLatch entered = new CountDownLatch(1);
    AtomicReference<String> last = new AtomicReference<>("");
    view.addListener(
        new ViewListener() {
          @Override
          public void onChanged(ViewUpdate update) {
            entered.countDown();
            block();
          }

          @Override
          public void onClosed(@Nullable StoreException failure) {
            last.set("closed");
          }
        });
    store.kv().put("/a/1", "x");
    entered.await();
    CompletableFuture<Void> closing = OwnThread.run(store::close);
    await().atMost(TIMEOUT).until(() -> view.state() == LiveView.State.CLOSED);
    assertThat(closing).isNotDone();
    released.countDown();
    assertThat(closing).succeedsWithin(TIMEOUT);
    assertThat(last).hasValue("closed");
  }

  @Test
  void storeClose_insideAListener_returns() {
    LiveView view = store.watch().view(RANGE);
    CompletableFuture<ViewSnapshot> closed = new CompletableFuture<>();
    view.addListener(update -> {
      store.close();
      closed.complete(update.after());
    });
    store.kv().put("/a/1", "x");

    assertThat(closed).succeedsWithin(TIMEOUT);
    assertThat(view.state()).isEqualTo(LiveView.State.CLOSED);
  }
}
