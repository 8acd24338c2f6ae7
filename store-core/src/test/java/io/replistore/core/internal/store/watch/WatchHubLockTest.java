package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Threads that continuously open and close watchers delay neither commits nor final calls. */
final class WatchHubLockTest {
  private final FakeEventHistory history = new FakeEventHistory();
  private final LaterExecutor executor = new LaterExecutor();
  private final WatchRecorder seen = new WatchRecorder();
  private final List<Thread> threads = new ArrayList<>();

  /** Opening a watcher reads this clock, and holds the hub's lock until the clock returns. */
  private volatile CountDownLatch time = new CountDownLatch(0);

  private final WatchHub hub = HubFixture.hub(history, executor, new StoppedTicker(), 100);

  @AfterEach
  void releaseAllThreads() throws InterruptedException {
    time.countDown();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Test
  void manyOpenWatchers_commitGoesFirst() throws InterruptedException {
    time = new CountDownLatch(1);
    for (int i = 0; i < 8; i++) {
      startAndAwaitWaiting(this::watchAll);
    }
    List<Event> events = history.append(FakeEventHistory.put("a", "1"));
    startAndAwaitWaiting(() -> hub.onCommit(2, events));
    releaseAllThreads();
    executor.runAll();

    // Only the watcher that was being opened is older than the commit.
    assertThat(seen.texts()).containsExactly("2:a=1");
  }

  @Test
  void lockIsTaken_lastCallDoesNotWait() {
    Watcher watcher = watchAll();
    watcher.close();
    time = new CountDownLatch(1);
    startAndAwaitWaiting(this::watchAll);
    start(executor::runAll);

    Awaitility.await().until(() -> watcher.isEnded() && hub.watchersCount() == 0);
  }

  private Watcher watchAll() {
    return hub.register(KeyRange.all(), WatchOptions.DEFAULT, seen);
  }

  private void startAndAwaitWaiting(Runnable action) {
    Thread thread = start(action);
    Awaitility.await().until(() -> thread.getState() == Thread.State.WAITING);
  }

  private Thread start(Runnable action) {
    Thread thread = new Thread(action);
    threads.add(thread);
    thread.start();
    return thread;
  }

  private final class StoppedTicker implements Ticker {
    @Override
    public long nanos() {
      try {
        time.await();
        return 0;
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      return () -> {};
    }
  }
}
