package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.watch.Event;
import io.replistore.api.watch.Event.Previous;
import io.replistore.api.watch.WatchOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Previous entries (S7_14, D9). */
final class WatchHubPreviousTest {
  private static final WatchOptions WITH_PREVIOUS = WatchOptions.DEFAULT.withPrevious();

  private final HubFixture store = new HubFixture();
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void S7_14_requested_createModifyAndDelete() {
    store.watchAll(WITH_PREVIOUS, seen);
    store.put("a", "1");
    store.put("a", "2");
    store.delete("a");
    store.run();

    assertThat(seen.events())
        .extracting(Event::previous)
        .containsExactly(Previous.ABSENT, Previous.PRESENT, Previous.PRESENT);
    assertThat(previousValues()).containsExactly("-", "1", "2");
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void notRequested_isMarkedSoAndEventsAreShared() {
    WatchRecorder one = new WatchRecorder();
    WatchRecorder two = new WatchRecorder();
    store.watchAll(WITH_PREVIOUS, seen);
    store.watchAll(WatchOptions.DEFAULT, one);
    store.watchAll(WatchOptions.DEFAULT.withoutDeletes(), two);
    store.put("a", "1");
    store.put("a", "2");
    store.run();

    assertThat(one.events()).extracting(Event::previous).containsOnly(Previous.NOT_REQUESTED);
    assertThat(one.events()).extracting(Event::previousKeyValue).containsOnlyNulls();
    assertThat(one.events().get(1)).isSameAs(two.events().get(1));
    assertThat(previousValues()).containsExactly("-", "1");
  }

  @Test
  void wantsPrevious_followsTheWatchers() {
    assertThat(store.hub.wantsPrevious()).isFalse();
    var watcher = store.watchAll(WITH_PREVIOUS, seen);
    assertThat(store.hub.wantsPrevious()).isTrue();
    watcher.close();
    assertThat(store.hub.wantsPrevious()).isFalse();
  }

  @Test
  void registeredAfterApplyQueriedTheHub_readsThatCommitFromHistory() {
    store.put("a", "1");
    store.watchAll(WatchOptions.DEFAULT, new WatchRecorder());
    boolean previous = store.hub.wantsPrevious();
    assertThat(previous).isFalse();
    store.watchAll(WITH_PREVIOUS, seen);
    List<Event> events = store.history.append(FakeEventHistory.put("a", "2"));
    store.publish(true, previous, events);
    store.run();
    store.put("a", "3");
    store.run();

    assertThat(seen.texts()).containsExactly("3:a=2", "4:a=3");
    assertThat(previousValues()).containsExactly("1", "2");
    assertThat(store.history.reads()).isEqualTo(1);
  }

  @Test
  void D9_compactedBeforeTheWatcherRegistered_isReportedAsCompacted() {
    store.put("a", "1");
    store.put("a", "2");
    store.put("a", "3");
    store.history.compact(3);
    store.watchAll(HubFixture.from(3).withPrevious(), seen);
    store.run();

    assertThat(seen.events())
        .extracting(Event::previous)
        .containsExactly(Previous.COMPACTED, Previous.PRESENT);
  }

  @Test
  void D9_compactedAfterTheCommit_syncedWatcherStillHasIt() {
    store.put("a", "1");
    store.watchAll(WITH_PREVIOUS, seen);
    store.put("a", "2");
    store.history.compact(3);
    store.run();

    assertThat(previousValues()).containsExactly("1");
  }

  private List<String> previousValues() {
    return seen.events().stream()
        .map(Event::previousKeyValue)
        .map(previous -> previous == null ? "-" : previous.valueUtf8())
        .toList();
  }
}
