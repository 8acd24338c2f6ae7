package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.Watcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Dispatching: one watcher does not delay another, and rejected tasks are retried. */
final class WatchHubDispatchTest {
  private final HubFixture store = new HubFixture();
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void blockedListener_othersContinue() {
    CountDownLatch resume = new CountDownLatch(1);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try (WatchHub hub = HubFixture.hub(store.history, threads, store.ticker, 1000)) {
      hub.register(KeyRange.all(), WatchOptions.DEFAULT, s -> awaitUninterruptibly(resume));
      List<WatchRecorder> others = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        others.add(new WatchRecorder());
        hub.register(KeyRange.all(), WatchOptions.DEFAULT, others.get(i));
      }
      for (int i = 2; i < 12; i++) {
        hub.onCommit(i, store.history.append(FakeEventHistory.put("a", "" + i)));
      }
      Awaitility.await().until(() -> others.stream().allMatch(r -> r.events().size() == 10));
      resume.countDown();
    } finally {
      resume.countDown();
      threads.shutdown();
    }
  }

  @Test
  void dispatcherRejects_retries() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.executor.reject(true);
    store.put("a", "1");
    store.run();
    assertThat(seen.signals()).isEmpty();

    store.executor.reject(false);
    store.ticker.advance(Duration.ofSeconds(1));
    store.run();
    assertThat(seen.texts()).containsExactly("2:a=1");
  }

  @Test
  void dispatcherShutDown_hubCloseStillEndsAllWatchers() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "1");
    store.executor.dropAll();
    store.executor.reject(true);
    store.hub.close();

    assertThat(seen.signals()).containsExactly(new Closed(null));
  }

  @Test
  void fairness_manySignals_othersAreInterleaved() {
    HubFixture wide = new HubFixture(10_000);
    List<String> order = new ArrayList<>();
    Watcher chatty = wide.watch(KeyRange.single("a"), signal -> order.add("chatty"));
    for (int i = 0; i < 1_000; i++) {
      wide.put("a", "" + i);
    }
    wide.watch(KeyRange.single("b"), signal -> order.add("quiet"));
    wide.put("b", "1");
    wide.run();

    assertThat(order.indexOf("quiet")).isLessThan(200);
    assertThat(order).hasSize(1_001);
    chatty.close();
  }

  @Test
  void listenerRunsTheDispatcher_othersAreServed() {
    // On a store without threads, a call that blocks inside a listener can progress only this way.
    store.watch(
        KeyRange.single("a"),
        signal -> {
          store.put("b", "1");
          store.run();
          assertThat(seen.texts()).containsExactly("3:b=1");
        });
    store.watch(KeyRange.single("b"), seen);
    store.put("a", "1");
    store.run();

    assertThat(seen.texts()).containsExactly("3:b=1");
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
