package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The total backlog of all watchers is limited, however small each one is. */
final class WatchHubOldEventsTest {
  private static final int WATCHERS = 200;
  private static final String VALUE = "v".repeat(1000);

  /** Space for about ten events. */
  private final HubFixture store = new HubFixture(100, 12_000);

  private final List<WatchRecorder> seen = new ArrayList<>();
  private final List<Watcher> watchers = new ArrayList<>();

  private void watch(KeyRange range) {
    seen.add(new WatchRecorder());
    watchers.add(store.watch(range, seen.get(seen.size() - 1)));
  }

  @Test
  void manySuspended_oneEventEach_buffersOnlyTheNewestAndDeliversAll() {
    for (int i = 0; i < WATCHERS; i++) {
      watch(KeyRange.single("k" + i));
    }
    watchers.forEach(Watcher::suspend);
    for (int i = 0; i < WATCHERS; i++) {
      store.put("k" + i, VALUE);
    }
    store.run();
    assertThat(store.hub.revisionsBehind().count()).isBetween(WATCHERS - 12L, WATCHERS - 4L);

    watchers.forEach(Watcher::resume);
    store.run();
    for (int i = 0; i < WATCHERS; i++) {
      assertThat(seen.get(i).texts()).containsExactly((2 + i) + ":k" + i + "=" + VALUE);
    }
    assertThat(store.hub.revisionsBehind()).isEmpty();
  }

  @Test
  void manyThatKeepUp_sameEvents_areHeldOnce() {
    for (int i = 0; i < WATCHERS; i++) {
      watch(i % 2 == 0 ? KeyRange.all() : KeyRange.prefix("k"));
    }
    for (int round = 0; round < 20; round++) {
      for (int i = 0; i < 3; i++) {
        store.put("k", VALUE);
      }
      store.run();
    }
    assertThat(seen).allSatisfy(one -> assertThat(one.events()).hasSize(60));
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void unwatchedEvents_doNotCount() {
    watch(KeyRange.single("k"));
    store.put("k", "1");
    for (int i = 0; i < 100; i++) {
      store.put("other", VALUE);
    }
    store.run();
    assertThat(seen.get(0).texts()).containsExactly("2:k=1");
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void progressRequested_thenTooOld_isDeliveredAfterTheEvents() {
    watch(KeyRange.single("k"));
    watch(KeyRange.single("other"));
    store.put("k", "1");
    watchers.get(0).requestProgress();
    for (int i = 0; i < 30; i++) {
      store.put("other", VALUE);
    }
    assertThat(store.hub.revisionsBehind().count()).isEqualTo(2);
    store.run();

    assertThat(seen.get(0).texts()).containsExactly("2:k=1");
    assertThat(seen.get(0).progress()).hasSize(1);
    assertThat(seen.get(0).signals()).hasSize(2);
  }

  @Test
  void largeCommit_isNotHeldAsAWhole() {
    FakeEventHistory.Change[] changes = new FakeEventHistory.Change[2000];
    for (int i = 0; i < changes.length; i++) {
      watch(KeyRange.single("k" + i));
      changes[i] = FakeEventHistory.put("k" + i, VALUE);
    }
    store.history.append(changes);
    store.hub.onLargeCommit(store.history.currentRevision());
    assertThat(store.hub.revisionsBehind().count()).isGreaterThan(1000);

    store.run();
    assertThat(seen).allSatisfy(one -> assertThat(one.events()).hasSize(1));
  }

  /** A blocked thread is replaced, so all listeners may run at once. */
  @Test
  void manyConcurrentListeners_holdFewHistoryPages_andReceiveEverything() {
    HubFixture small = new HubFixture(100, 4 * CatchUpBudget.UNREAD_BYTES);
    for (int i = 0; i < 10; i++) {
      small.history.append(
          FakeEventHistory.put("k", "v".repeat((int) CatchUpBudget.UNREAD_BYTES - 1)));
    }
    small.history.scanMax(1);
    small.hub.onReset();
    AtomicInteger running = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    for (int i = 0; i < 50; i++) {
      WatchRecorder recorder = new WatchRecorder();
      seen.add(recorder);
      small.hub.register(
          KeyRange.all(),
          HubFixture.from(2),
          signal -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            small.run(); // as other threads would
            recorder.onSignal(signal);
            running.decrementAndGet();
          });
    }
    small.run();
    assertThat(most).hasValue(4);
    assertThat(seen).allSatisfy(one -> assertThat(one.events()).hasSize(10));
  }

  /** Otherwise their slot would stay unused for as long as another listener is blocked. */
  @Test
  void waitForSpace_firstWaitersNoLongerNeedIt_theNextOneReads() {
    HubFixture small = new HubFixture(100, 2 * CatchUpBudget.UNREAD_BYTES);
    small.history.append(
        FakeEventHistory.put("k", "v".repeat((int) CatchUpBudget.UNREAD_BYTES - 1)));
    small.hub.onReset();
    WatchRecorder next = new WatchRecorder();
    AtomicInteger seenByNext = new AtomicInteger();
    small.watchAll(
        HubFixture.from(2),
        signal -> {
          small.run(); // the others, while this one is blocked
          seenByNext.set(next.events().size());
        });
    small.watchAll(
        HubFixture.from(2),
        signal -> {
          small.run(); // the watchers that find no space
          watchers.get(0).suspend();
          watchers.get(1).close();
        });
    watchers.add(small.watchAll(HubFixture.from(2), new WatchRecorder()));
    watchers.add(small.watchAll(HubFixture.from(2), new WatchRecorder()));
    small.watchAll(HubFixture.from(2), next);

    small.run();

    assertThat(seenByNext).hasValue(1);
  }

  @Test
  void suspended_compactedMeanwhile_isNotified() {
    watch(KeyRange.single("k"));
    watch(KeyRange.single("other"));
    watchers.get(0).suspend();
    store.put("k", "1");
    for (int i = 0; i < 30; i++) {
      store.put("other", VALUE);
    }
    store.history.compact(10);
    store.run();
    watchers.get(0).resume();
    store.run();
    assertThat(seen.get(0).last()).isInstanceOf(Compacted.class);
  }
}
