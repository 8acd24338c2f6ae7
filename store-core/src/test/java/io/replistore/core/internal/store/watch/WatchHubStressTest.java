package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.internal.store.watch.FakeEventHistory.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real threads: commits, registrations, closings and slow listeners at once, every signal checked.
 */
@SuppressWarnings("ThreadPriorityCheck") // yielding lets other threads interleave in any order
@NeedsManySeeds
final class WatchHubStressTest {
  /**
   * The number of watchers that each of two clients registers. Commits continue until the last one.
   */
  private static final int REGISTRATIONS = 40;

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final FakeEventHistory history = new FakeEventHistory();
  private final SystemTicker ticker = new SystemTicker("watch-test-ticker");
  private final ExecutorService dispatcher = Executors.newFixedThreadPool(3);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final WatchHub hub = HubFixture.hub(history, dispatcher, ticker, 16, 20_000);
  private final Queue<Run> runs = new ConcurrentLinkedQueue<>();

  private record Run(Watcher watcher, WatchChecker checker) {}

  @AfterEach
  void close() {
    hub.close();
    dispatcher.shutdownNow();
    threads.shutdownNow();
    ticker.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void everythingAtOnce_everyWatcherReceivesExactlyItsEvents(long seed) throws Exception {
    List<Future<?>> clients = new ArrayList<>();
    for (int i = 1; i <= 2; i++) {
      Random random = new Random(seed * 1000 + i);
      clients.add(threads.submit(() -> watchAndClose(random)));
    }
    Random random = new Random(seed);
    while (!clients.stream().allMatch(Future::isDone)) {
      applyCommit(random);
    }
    for (Future<?> client : clients) {
      client.get();
    }
    long newest = history.currentRevision();
    Awaitility.await("seed " + seed)
        .atMost(LIMIT)
        .until(() -> runs.stream().allMatch(run -> isDone(run, newest)));
    assertThat(runs.stream().mapToInt(run -> run.checker().eventCount()).sum()).isPositive();
  }

  @Test
  void progressRequestedByManyThreads_neverGoesBack() throws Exception {
    WatchRecorder seen = new WatchRecorder();
    Watcher watcher = hub.register(KeyRange.single("silent"), WatchOptions.DEFAULT, seen);
    AtomicBoolean committed = new AtomicBoolean();
    List<Future<?>> clients = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      clients.add(threads.submit(() -> queryUntil(committed, watcher)));
    }
    for (int i = 0; i < 20_000; i++) {
      List<Event> events = history.append(FakeEventHistory.put("k", ""));
      hub.onCommit(history.currentRevision(), events);
    }
    committed.set(true);
    for (Future<?> client : clients) {
      client.get();
    }
    Awaitility.await().until(() -> !seen.progress().isEmpty());
    hub.close();

    assertThat(seen.progress()).isSorted();
  }

  private static void queryUntil(AtomicBoolean committed, Watcher watcher) {
    do {
      watcher.requestProgress();
    } while (!committed.get());
  }

  @Test
  void closingTheHub_underLoad_everyWatcherEndsOnce() throws Exception {
    for (int round = 0; round < 30; round++) {
      WatchHub closing = HubFixture.hub(history, dispatcher, ticker, 16);
      List<WatchRecorder> recorders = new ArrayList<>();
      List<Watcher> watchers = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        recorders.add(new WatchRecorder());
        watchers.add(
            closing.register(KeyRange.all(), HubFixture.from(2 + i % 3), recorders.get(i)));
      }
      Future<?> applying = threads.submit(() -> putMany(closing));
      Future<?> closer = threads.submit(() -> watchers.forEach(Watcher::close));
      closing.close();
      assertThat(watchers).allMatch(Watcher::isEnded);
      applying.get();
      closer.get();
      assertThat(recorders).allSatisfy(WatchHubStressTest::hasClosedOnceAndLast);
    }
  }

  private void putMany(WatchHub into) {
    for (int i = 0; i < 50; i++) {
      List<Event> events = history.append(FakeEventHistory.put("k", "" + i));
      into.onCommit(history.currentRevision(), events);
    }
  }

  private static void hasClosedOnceAndLast(WatchRecorder recorder) {
    assertThat(recorder.signals()).filteredOn(WatchSignal.Closed.class::isInstance).hasSize(1);
    assertThat(recorder.last()).isInstanceOf(WatchSignal.Closed.class);
  }

  private static boolean isDone(Run run, long newest) {
    run.checker().throwIfFailed();
    return run.checker().isCompleteUpTo(newest);
  }

  private void applyCommit(Random random) {
    boolean wanted = hub.wantsEvents();
    boolean previous = hub.wantsPrevious();
    List<Event> events = new ArrayList<>();
    for (int revisions = 1 + random.nextInt(2); revisions > 0; revisions--) {
      events.addAll(history.append(changes(random)));
    }
    if (random.nextInt(100) == 0) {
      hub.onReset();
    } else {
      List<Event> collected =
          previous ? events : events.stream().map(EventFilter::withoutPrevious).toList();
      hub.onCommit(history.currentRevision(), wanted ? collected : List.of());
    }
    if (random.nextInt(50) == 0) {
      history.compact(Math.max(0, history.currentRevision() - 200));
    }
  }

  private static Change[] changes(Random random) {
    Change[] changes = new Change[1 + random.nextInt(2)];
    for (int i = 0; i < changes.length; i++) {
      String key = "k" + random.nextInt(6);
      changes[i] = new Change(key, random.nextInt(4) == 0 ? null : "" + random.nextInt());
    }
    return changes;
  }

  private void watchAndClose(Random random) {
    List<Run> open = new ArrayList<>();
    for (int i = 0; i < REGISTRATIONS; i++) {
      Run run = register(random);
      runs.add(run);
      open.add(run);
      if (open.size() > 10) {
        open.remove(random.nextInt(open.size())).watcher().close();
      }
      open.get(random.nextInt(open.size())).watcher().requestProgress();
      long until = history.currentRevision() + random.nextInt(50);
      while (history.currentRevision() < until) {
        Thread.yield();
      }
    }
  }

  private Run register(Random random) {
    KeyRange range = range(random);
    WatchOptions options = options(random);
    WatchChecker checker = new WatchChecker(history, range, options);
    WatchListener listener = random.nextInt(4) == 0 ? slow(checker) : checker;
    Watcher watcher = hub.register(range, options, listener);
    checker.registeredBy(history.currentRevision());
    return new Run(watcher, checker);
  }

  /** A listener that is as slow as many commits. */
  private WatchListener slow(WatchChecker checker) {
    return signal -> {
      checker.onSignal(signal);
      long until = history.currentRevision() + 20;
      for (int spins = 0; spins < 200 && history.currentRevision() < until; spins++) {
        Thread.yield();
      }
    };
  }

  private KeyRange range(Random random) {
    String key = "k" + random.nextInt(6);
    return switch (random.nextInt(4)) {
      case 0 -> KeyRange.all();
      case 1 -> KeyRange.prefix("k");
      case 2 -> KeyRange.atLeast(Bytes.utf8(key));
      default -> KeyRange.single(key);
    };
  }

  private WatchOptions options(Random random) {
    WatchOptions options = WatchOptions.DEFAULT;
    if (random.nextBoolean()) {
      long start = history.currentRevision() - 150 + random.nextInt(300);
      options = options.from(Revision.of(Math.max(0, start)));
    }
    options = random.nextInt(4) == 0 ? options.withoutPuts() : options;
    options = random.nextInt(3) == 0 ? options.withPrevious() : options;
    return random.nextInt(3) == 0 ? options.progressEvery(Duration.ofMillis(100)) : options;
  }
}
