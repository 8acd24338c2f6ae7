package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.api.watch.WatchSignal.Progress;
import io.replistore.api.watch.Watcher;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** How watchers end (S7_19). */
final class WatchHubEndTest {
  private final HubFixture store = new HubFixture();
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void S7_19_close_waitingSignalsDroppedClosedIsLast() {
    Watcher watcher = store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "1");
    watcher.close();
    watcher.close();
    assertThat(watcher.isEnded()).isFalse();
    store.put("a", "2");
    store.run();

    assertThat(seen.signals()).containsExactly(new Closed(null));
    assertThat(watcher.isEnded()).isTrue();
    assertThat(store.hub.wantsEvents()).isFalse();
  }

  @Test
  void close_parkedAndBehind_closedOnce() {
    store.put("a", "1");
    WatchRecorder behind = new WatchRecorder();
    Watcher first = store.watchAll(HubFixture.from(100), seen);
    Watcher second = store.watchAll(HubFixture.from(1), behind);
    first.close();
    second.close();
    store.run();

    assertThat(seen.signals()).containsExactly(new Closed(null));
    assertThat(behind.signals()).containsExactly(new Closed(null));
  }

  @Test
  void close_duringARead_pageDropped() {
    store.put("a", "1");
    Watcher watcher = store.watchAll(HubFixture.from(2), seen);
    store.history.afterRead(watcher::close);
    store.run();

    assertThat(seen.signals()).containsExactly(new Closed(null));
  }

  @Test
  void close_fromItsOwnListener_noOtherCallBetween() {
    AtomicReference<Watcher> self = new AtomicReference<>();
    WatchRecorder closing =
        new WatchRecorder(signal -> {
          if (signal instanceof Events) {
            self.get().close();
          }
        });
    self.set(store.watchAll(WatchOptions.DEFAULT, closing));
    store.put("a", "1");
    store.put("a", "2");
    store.run();

    assertThat(closing.texts()).containsExactly("2:a=1");
    assertThat(closing.last()).isEqualTo(new Closed(null));
    assertThat(closing.signals()).hasSize(2);
  }

  @Test
  void listenerThrows_onlyThatWatcherEndsWithTheCause() {
    IllegalStateException cause = new IllegalStateException("listener");
    WatchRecorder failing = throwing(cause);
    Watcher watcher = store.watchAll(WatchOptions.DEFAULT, failing);
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "1");
    store.put("a", "2");
    store.run();

    assertThat(failing.texts()).containsExactly("2:a=1");
    assertThat(failing.last()).isEqualTo(new Closed(cause));
    assertThat(failing.signals()).hasSize(2);
    assertThat(watcher.isEnded()).isTrue();
    assertThat(seen.texts()).containsExactly("2:a=1", "3:a=2");
  }

  @Test
  void listenerThrowsDuringCatchUp_endsWithTheCause() {
    AssertionError cause = new AssertionError("listener");
    store.put("a", "1");
    WatchRecorder failing = throwing(cause);
    store.watchAll(HubFixture.from(2), failing);
    store.run();
    store.put("a", "2");
    store.run();

    assertThat(failing.signals()).hasSize(2).last().isEqualTo(new Closed(cause));
  }

  @Test
  void listenerThrowsInTheLastCall_stillEnded() {
    Watcher watcher =
        store.watchAll(
            WatchOptions.DEFAULT,
            signal -> {
              throw new IllegalStateException("always");
            });
    store.put("a", "1");
    store.run();

    assertThat(watcher.isEnded()).isTrue();
  }

  @Test
  void errorWhileItCatchesUp_isTheLastCall() {
    OutOfMemoryError error = new OutOfMemoryError("as if");
    store.put("a", "1");
    store.history.afterRead(() -> {
      throw error;
    });
    Watcher watcher = store.watchAll(HubFixture.from(2), seen);
    store.run();

    assertThat(seen.signals()).hasSize(1);
    assertThat(((Closed) seen.signals().get(0)).cause())
        .isInstanceOf(MemoryExhaustedException.class)
        .hasCause(error);
    assertThat(watcher.isEnded()).isTrue();
  }

  @Test
  void fail_everyWatcherGetsTheCause() {
    CorruptionException cause = new CorruptionException("broken");
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "1");
    store.hub.fail(cause);
    store.run();

    assertThat(seen.signals()).hasSize(1);
    assertThat(((Closed) seen.signals().get(0)).cause()).hasMessage(cause.getMessage());
    assertThatThrownBy(() -> store.watch(KeyRange.all(), seen)).hasMessage(cause.getMessage());
    store.hub.close();
    assertThat(seen.signals()).hasSize(1);
  }

  @Test
  void hubClose_dispatcherHasNoThread_endsAllWatchersBeforeItReturns() {
    List<Watcher> watchers = new ArrayList<>();
    watchers.add(store.watchAll(WatchOptions.DEFAULT, seen));
    watchers.add(store.watchAll(HubFixture.from(100), seen));
    watchers.add(store.watchAll(HubFixture.from(1), seen));
    store.put("a", "1");
    store.hub.close();

    assertThat(seen.signals())
        .containsExactly(new Closed(null), new Closed(null), new Closed(null));
    assertThat(watchers).allMatch(Watcher::isEnded);
    assertThatThrownBy(() -> store.watch(KeyRange.all(), seen))
        .isInstanceOf(StoreClosedException.class);
    store.run();
    assertThat(seen.signals()).hasSize(3);
  }

  @Test
  void hubClose_fromInsideAListener_returnsAndAllWatchersEnd() {
    WatchRecorder closing =
        new WatchRecorder(signal -> {
          if (signal instanceof Events) {
            store.hub.close();
          }
        });
    store.watchAll(WatchOptions.DEFAULT, closing);
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "1");
    store.run();

    assertThat(closing.last()).isEqualTo(new Closed(null));
    assertThat(seen.last()).isEqualTo(new Closed(null));
  }

  @Test
  void hubClose_fromInsideAListenerDispatcherRejects_manyWatchersStillEnd() {
    List<Watcher> watchers = new ArrayList<>();
    watchers.add(
        store.watch(
            KeyRange.single("a"),
            signal -> {
              store.executor.reject(true);
              store.hub.close();
            }));
    for (int i = 0; i < 300; i++) {
      watchers.add(store.watch(KeyRange.single("b"), seen));
    }
    store.put("a", "1");
    store.run();

    assertThat(watchers).allMatch(Watcher::isEnded);
  }

  @Test
  void hubClose_listenerIsRunning_waitsForIt() throws Exception {
    CountDownLatch inside = new CountDownLatch(1);
    CountDownLatch resume = new CountDownLatch(1);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      WatchHub hub = HubFixture.hub(store.history, threads, store.ticker, 10);
      WatchRecorder slow =
          new WatchRecorder(signal -> {
            inside.countDown();
            awaitUninterruptibly(resume);
          });
      Watcher watcher = hub.register(KeyRange.all(), WatchOptions.DEFAULT, slow);
      hub.onCommit(2, store.history.append(FakeEventHistory.put("a", "1")));
      inside.await();
      Thread closer = new Thread(hub::close);
      closer.start();
      Awaitility.await().until(() -> closer.getState() == Thread.State.TIMED_WAITING);
      assertThat(watcher.isEnded()).isFalse();
      resume.countDown();
      closer.join(TimeUnit.SECONDS.toMillis(10));

      assertThat(closer.isAlive()).isFalse();
      assertThat(watcher.isEnded()).isTrue();
      assertThat(slow.last()).isEqualTo(new Closed(null));
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void hubClose_twoListenersCloseAtOnce_noDeadlock() {
    CountDownLatch bothInside = new CountDownLatch(2);
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      WatchHub hub = HubFixture.hub(store.history, threads, store.ticker, 10);
      List<Watcher> watchers = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        watchers.add(
            hub.register(
                KeyRange.all(),
                WatchOptions.DEFAULT,
                signal -> {
                  if (signal instanceof Events) {
                    bothInside.countDown();
                    awaitUninterruptibly(bothInside);
                    hub.close();
                  }
                }));
      }
      hub.onCommit(2, store.history.append(FakeEventHistory.put("a", "1")));
      Awaitility.await().until(() -> watchers.stream().allMatch(Watcher::isEnded));
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void ended_hubForgetsTheWatcher() {
    List<WeakReference<Watcher>> references = new ArrayList<>();
    references.add(ended(WatchOptions.DEFAULT));
    references.add(ended(WatchOptions.DEFAULT.progressEvery(Duration.ofDays(1))));
    references.add(ended(HubFixture.from(1000)));
    references.add(endedByItsListener());

    Awaitility.await()
        .until(() -> {
          System.gc();
          return references.stream().allMatch(reference -> reference.get() == null);
        });
  }

  private WeakReference<Watcher> ended(WatchOptions options) {
    Watcher watcher = store.watchAll(options, signal -> {});
    store.put("a", "1");
    watcher.requestProgress();
    watcher.close();
    store.run();
    assertThat(watcher.isEnded()).isTrue();
    return new WeakReference<>(watcher);
  }

  private WeakReference<Watcher> endedByItsListener() {
    Watcher watcher = store.watchAll(HubFixture.from(2), throwing(new IllegalStateException()));
    store.run();
    assertThat(watcher.isEnded()).isTrue();
    return new WeakReference<>(watcher);
  }

  private static WatchRecorder throwing(Throwable cause) {
    return new WatchRecorder(signal -> {
      if (signal instanceof Events || signal instanceof Progress) {
        if (cause instanceof Error error) {
          throw error;
        }
        throw (RuntimeException) cause;
      }
    });
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
