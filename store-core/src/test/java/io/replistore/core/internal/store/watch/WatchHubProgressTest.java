package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.api.watch.WatchSignal.Progress;
import io.replistore.api.watch.Watcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Periodic and requested progress notifications (S7_16 to S7_18, D11). */
final class WatchHubProgressTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final HubFixture store = new HubFixture(3);
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void S7_16_idle_progressEachInterval() {
    watch("k", WatchOptions.DEFAULT.progressEvery(SECOND));
    store.put("other", "1");
    advance(Duration.ofMillis(999));
    assertThat(seen.signals()).isEmpty();

    advance(Duration.ofMillis(1));
    assertThat(seen.progress()).containsExactly(2L);
    store.put("other", "1");
    advance(SECOND);
    assertThat(seen.progress()).containsExactly(2L, 3L);
  }

  @Test
  void S7_16_eventsSent_intervalRestarts() {
    watch("k", WatchOptions.DEFAULT.progressEvery(SECOND));
    advance(Duration.ofMillis(600));
    store.put("k", "1");
    store.run();
    advance(Duration.ofMillis(999));
    assertThat(seen.progress()).isEmpty();

    advance(Duration.ofMillis(1));
    assertThat(seen.progress()).containsExactly(2L);
  }

  @Test
  void S7_16_notRequested_none() {
    watch("k", WatchOptions.DEFAULT);
    advance(Duration.ofDays(1));

    assertThat(seen.signals()).isEmpty();
  }

  @Test
  void S7_16_behind_noneUntilSynced() {
    store.put("k", "2");
    store.history.failWith(new UnavailableException("not now"));
    watch("k", HubFixture.from(2).progressEvery(SECOND));
    store.run();
    advance(SECOND.multipliedBy(3));
    assertThat(seen.signals()).isEmpty();

    store.history.failWith(null);
    advance(SECOND);
    store.run();
    advance(SECOND);
    assertThat(seen.signals()).hasSizeGreaterThanOrEqualTo(2).first().isInstanceOf(Events.class);
    assertThat(seen.last()).isEqualTo(new Progress(Revision.of(2)));
  }

  @Test
  void S7_16_startInTheFuture_noneBelowIt() {
    watch("k", HubFixture.from(4).progressEvery(SECOND));
    advance(SECOND.multipliedBy(3));
    store.put("other", "2");
    advance(SECOND);
    assertThat(seen.signals()).isEmpty();

    store.put("other", "3");
    advance(SECOND);
    assertThat(seen.progress()).containsExactly(3L);
  }

  @Test
  void S7_16_manyIntervals_eachItsOwn() {
    WatchRecorder slow = new WatchRecorder();
    WatchRecorder closed = new WatchRecorder();
    store.watchAll(WatchOptions.DEFAULT.progressEvery(Duration.ofSeconds(3)), slow);
    watch("k", WatchOptions.DEFAULT.progressEvery(SECOND));
    Watcher closing = store.watchAll(WatchOptions.DEFAULT.progressEvery(SECOND), closed);
    advance(SECOND.multipliedBy(2));
    closing.close();
    advance(SECOND.multipliedBy(4));

    assertThat(seen.progress()).hasSize(6);
    assertThat(slow.progress()).hasSize(2);
    assertThat(closed.progress()).hasSize(2);
  }

  @Test
  void D11_requestWhenIdle_respondsWithTheHead() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT);
    store.put("other", "1");
    watcher.requestProgress();
    store.run();

    assertThat(seen.signals()).containsExactly(new Progress(Revision.of(2)));
  }

  /** The apply thread makes a commit readable before it hands it to the hub. */
  @Test
  void D11_requestBetweenReadableAndPublished_respondsAfterPublishing() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT);
    var unrelated = store.history.append(FakeEventHistory.put("other", "1"));
    watcher.requestProgress();
    store.run();
    assertThat(seen.signals()).isEmpty();

    store.publish(true, false, unrelated);
    store.run();
    assertThat(kinds()).containsExactly("progress 2");

    var event = store.history.append(FakeEventHistory.put("k", "1"));
    watcher.requestProgress();
    store.publish(true, false, event);
    store.run();
    assertThat(kinds()).containsExactly("progress 2", "events 3", "progress 3");
  }

  @Test
  void D11_requestBetweenReadableAndPublished_whileBehind_responds() {
    store.put("other", "1");
    Watcher watcher = watch("k", HubFixture.from(1));
    List<Event> unrelated = new ArrayList<>();
    store.history.afterRead(() -> {
      store.history.afterRead(() -> {});
      unrelated.addAll(store.history.append(FakeEventHistory.put("other", "2")));
      watcher.requestProgress();
    });
    store.run();
    store.publish(true, false, unrelated);
    store.run();

    assertThat(kinds()).containsExactly("progress 3");
  }

  @Test
  void S7_17_requestWithEventsWaiting_respondsAfterThem() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT);
    store.put("k", "1");
    store.put("other", "1");
    watcher.requestProgress();
    store.put("k", "2");
    store.run();

    assertThat(kinds()).containsExactly("events 2", "progress 3", "events 4");
  }

  @Test
  void D11_requestWhenBehind_respondsAfterCatchingUp() {
    store.history.scanMax(2);
    for (int i = 2; i <= 9; i++) {
      store.put("k", "" + i);
    }
    Watcher watcher = watch("k", HubFixture.from(2));
    watcher.requestProgress();
    // A later request must not delay the first.
    store.history.afterRead(() -> {
      store.put("k", "more");
      watcher.requestProgress();
    });
    for (int i = 0; i < 8; i++) {
      store.executor.runOne();
    }
    store.history.afterRead(() -> {});
    store.run();

    assertThat(seen.progress()).isNotEmpty();
    assertThat(seen.progress().get(0)).isGreaterThanOrEqualTo(9);
    long newest = store.history.currentRevision();
    assertThat(seen.progress()).last().isEqualTo(newest);
    assertBookmarkable();
  }

  @Test
  void D11_requestAfterFallingBehind_responds() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT);
    for (int i = 2; i <= 12; i++) {
      store.put("k", "" + i);
    }
    watcher.requestProgress();
    store.run();

    assertThat(seen.progress()).containsExactly(12L);
    assertBookmarkable();
  }

  @Test
  void D11_startInTheFuture_respondsJustBeforeTheStart() {
    Watcher watcher = watch("k", HubFixture.from(5));
    watcher.requestProgress();
    store.put("k", "2");
    store.put("k", "3");
    store.run();
    assertThat(seen.signals()).isEmpty();

    store.put("k", "4");
    store.run();
    assertThat(seen.signals()).containsExactly(new Progress(Revision.of(4)));
  }

  @Test
  void endlessRequests_listenerSlow_boundedSignals() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT);
    for (int i = 0; i < 1000; i++) {
      watcher.requestProgress();
    }
    store.run();

    assertThat(seen.progress()).containsExactly(1L);
  }

  @Test
  void requestAfterTheEnd_nothing() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT);
    watcher.close();
    watcher.requestProgress();
    store.run();
    watcher.requestProgress();
    store.run();

    assertThat(seen.signals()).hasSize(1);
  }

  @Test
  void S7_18_allEventsFiltered_progressStillMoves() {
    Watcher watcher = watch("k", WatchOptions.DEFAULT.withoutPuts());
    store.put("k", "1");
    watcher.requestProgress();
    store.run();

    assertThat(seen.signals()).containsExactly(new Progress(Revision.of(2)));
  }

  private Watcher watch(String key, WatchOptions options) {
    return store.hub.register(KeyRange.single(key), options, seen);
  }

  private void advance(Duration duration) {
    // Advances in small steps, delivering due signals after each.
    for (Duration left = duration; !left.isZero(); ) {
      Duration step = left.compareTo(SECOND) > 0 ? SECOND : left;
      store.ticker.advance(step);
      store.run();
      left = left.minus(step);
    }
  }

  private List<String> kinds() {
    List<String> kinds = new ArrayList<>();
    for (WatchSignal signal : seen.signals()) {
      kinds.add(
          signal instanceof Events events
              ? "events " + events.revision()
              : "progress " + ((Progress) signal).revision());
    }
    return kinds;
  }

  /** No event is at or below an earlier progress revision, and revisions never decrease. */
  private void assertBookmarkable() {
    long delivered = 0;
    for (WatchSignal signal : seen.signals()) {
      if (signal instanceof Events events) {
        assertThat(events.events().get(0).revision().value()).isGreaterThan(delivered);
        delivered = events.revision().value();
      } else if (signal instanceof Progress progress) {
        assertThat(progress.revision().value()).isGreaterThanOrEqualTo(delivered);
        delivered = progress.revision().value();
      }
    }
  }
}
