package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.WatchSignal.Events;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Slow watchers: falling behind, reading the history, being synced again (S7_8, S7_9, S7_21). */
final class WatchHubCatchUpTest {
  private static final int BACKLOG_EVENTS_MAX = 3;

  private final HubFixture store = new HubFixture(BACKLOG_EVENTS_MAX);
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void S7_21_backlogFull_readsTheRestFromHistory() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    List<String> expected = putMany(2, 20);
    store.run();

    assertThat(seen.texts()).isEqualTo(expected);
    assertThat(store.history.reads()).isPositive();
  }

  @Test
  void S7_21_backlogJustNotFull_historyNotRead() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    List<String> expected = putMany(2, 1 + BACKLOG_EVENTS_MAX);
    store.run();

    assertThat(seen.texts()).isEqualTo(expected);
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void caughtUp_syncedAgain_stopsReadingHistory() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    List<String> expected = new ArrayList<>(putMany(2, 20));
    store.run();
    int reads = store.history.reads();
    expected.addAll(putMany(21, 22));
    store.run();

    assertThat(seen.texts()).isEqualTo(expected);
    assertThat(store.history.reads()).isEqualTo(reads);
  }

  @Test
  void commitsBetweenPages_noneLostOrRepeated() {
    store.history.scanMax(2);
    List<String> expected = new ArrayList<>(putMany(2, 11));
    store.watchAll(HubFixture.from(2), seen);
    for (int revision = 12; revision < 60; revision++) {
      expected.addAll(putMany(revision, revision));
      store.executor.runOne();
    }
    store.run();

    assertThat(seen.texts()).isEqualTo(expected);
  }

  @Test
  void commitsDuringTheReadThatReachesTheHead_noneLostOrRepeated() {
    List<String> expected = new ArrayList<>(putMany(2, 5));
    store.watchAll(HubFixture.from(2), seen);
    store.history.afterRead(() -> {
      if (store.history.currentRevision() < 12) {
        expected.addAll(putMany(store.history.currentRevision() + 1));
      }
    });
    store.run();
    expected.addAll(putMany(13, 14));
    store.run();

    assertThat(seen.texts()).isEqualTo(expected);
  }

  @Test
  void historyAheadOfTheHub_commitPublishedLater_notRepeated() {
    putMany(2, 3);
    store.watchAll(HubFixture.from(2), seen);
    var events = store.history.append(FakeEventHistory.put("k", "4"));
    store.run();
    store.hub.onCommit(4, events);
    store.run();
    putMany(5, 5);
    store.run();

    assertThat(seen.texts()).containsExactly("2:k=2", "3:k=3", "4:k=4", "5:k=5");
  }

  @Test
  void S7_9_catchUp_revisionNeverSplit() {
    store.history.scanMax(2);
    store.commit(
        FakeEventHistory.put("a", "1"),
        FakeEventHistory.put("b", "1"),
        FakeEventHistory.put("c", "1"));
    putMany(3, 4);
    store.watchAll(HubFixture.from(2), seen);
    store.run();

    assertThat(seen.signals().get(0).events()).hasSize(3);
    assertThat(((Events) seen.signals().get(0)).revision()).isEqualTo(Revision.of(2));
    assertThat(seen.texts()).hasSize(5);
  }

  @Test
  void S7_9_commitLargerThanTheBacklog_oneSignalWithoutReading() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.commit(
        FakeEventHistory.put("a", "1"),
        FakeEventHistory.put("b", "1"),
        FakeEventHistory.put("c", "1"),
        FakeEventHistory.put("d", "1"));
    store.run();

    assertThat(seen.signals()).hasSize(1);
    assertThat(seen.texts()).hasSize(4);
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void pagesWithoutMatches_resumeUntilTheNextMatch() {
    store.history.scanMax(1);
    for (int i = 0; i < 200; i++) {
      store.put("other", "" + i);
    }
    store.put("k", "1");
    store.hub.register(KeyRange.single("k"), HubFixture.from(2), seen);
    store.run();

    assertThat(seen.texts()).containsExactly("202:k=1");
  }

  @Test
  void S7_7_compactedWhileBehind_queuedFirstThenCompacted() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    putMany(2, 20);
    store.history.compact(15);
    store.run();

    assertThat(seen.texts()).containsExactly("2:k=2", "3:k=3", "4:k=4");
    assertThat(seen.last()).isEqualTo(new Compacted(Revision.of(5), Revision.of(15)));
  }

  @Test
  void S7_7_compactedBelowTheMissedCommits_continues() {
    store.watch(KeyRange.single("k"), seen);
    putMany(2, 4);
    store.put("other", "5");
    store.put("other", "6");
    store.put("k", "7");
    store.history.compact(7);
    store.run();

    assertThat(seen.texts()).containsExactly("2:k=2", "3:k=3", "4:k=4", "7:k=7");
  }

  @Test
  void historyTemporarilyUnreadable_retries() {
    putMany(2, 3);
    store.history.failWith(new UnavailableException("a snapshot is being installed"));
    store.watchAll(HubFixture.from(2), seen);
    store.run();
    assertThat(seen.signals()).isEmpty();
    assertThat(store.history.reads()).isEqualTo(1);

    store.history.failWith(null);
    store.ticker.advance(Duration.ofSeconds(1));
    store.run();
    assertThat(seen.texts()).containsExactly("2:k=2", "3:k=3");
  }

  @Test
  void historyTemporarilyUnreadable_closeDoesNotWaitForTheRetry() {
    putMany(2, 3);
    store.history.failWith(new UnavailableException("a snapshot is being installed"));
    var watcher = store.watchAll(HubFixture.from(2), seen);
    store.run();
    watcher.close();
    store.run();
    assertThat(seen.signals()).containsExactly(new Closed(null));

    store.ticker.advance(Duration.ofSeconds(1));
    store.run();
    assertThat(seen.signals()).hasSize(1);
  }

  @Test
  void historyBroken_closedWithTheCause() {
    putMany(2, 3);
    CorruptionException cause = new CorruptionException("broken");
    store.history.failWith(cause);
    var watcher = store.watchAll(HubFixture.from(2), seen);
    store.run();

    assertThat(seen.signals()).containsExactly(new Closed(cause));
    assertThat(watcher.isEnded()).isTrue();
  }

  @Test
  void manySlowWatchers_eachGetsEveryEventOnce() {
    List<WatchRecorder> recorders = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      recorders.add(new WatchRecorder());
      store.watchAll(WatchOptions.DEFAULT, recorders.get(i));
    }
    List<String> expected = new ArrayList<>();
    for (int revision = 2; revision < 100; revision++) {
      expected.addAll(putMany(revision, revision));
      if (revision % 10 == 0) {
        store.executor.runOne();
      }
    }
    store.run();

    assertThat(recorders).allSatisfy(r -> assertThat(r.texts()).isEqualTo(expected));
  }

  /** Puts "k" at each revision from {@code first} to {@code last}; returns the expected events. */
  private List<String> putMany(long first, long last) {
    List<String> expected = new ArrayList<>();
    for (long revision = first; revision <= last; revision++) {
      expected.addAll(putMany(revision));
    }
    return expected;
  }

  private List<String> putMany(long revision) {
    assertThat(store.put("k", "" + revision)).isEqualTo(revision);
    return List.of(revision + ":k=" + revision);
  }
}
