package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Compacted;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Watchers see no gap after a snapshot (S7_22), or after a commit whose events are missing. */
final class WatchHubGapTest {
  private final HubFixture store = new HubFixture();
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void S7_22_reset_continuesFromTheNewHistory() {
    WatchRecorder future = new WatchRecorder();
    store.watch(KeyRange.single("a"), seen);
    store.watch(KeyRange.single("b"), new WatchRecorder());
    store.watchAll(HubFixture.from(4), future);
    store.put("a", "2");
    store.history.append(FakeEventHistory.put("a", "3"));
    store.history.append(FakeEventHistory.put("b", "4"));
    store.history.append(FakeEventHistory.put("a", "5"));
    store.hub.onReset();
    store.put("a", "6");
    store.run();
    store.put("a", "7");
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=2", "3:a=3", "5:a=5", "6:a=6", "7:a=7");
    assertThat(future.texts()).containsExactly("4:b=4", "5:a=5", "6:a=6", "7:a=7");
  }

  @Test
  void S7_22_resetBeyondCompaction_compacted() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "2");
    for (int i = 3; i <= 6; i++) {
      store.history.append(FakeEventHistory.put("a", "" + i));
    }
    store.history.compact(5);
    store.hub.onReset();
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=2");
    assertThat(seen.last()).isEqualTo(new Compacted(Revision.of(3), Revision.of(5)));
  }

  @Test
  void S7_22_resetWithoutJump_nothingHappens() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "2");
    store.hub.onReset();
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=2");
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void registeredBetweenReadableAndCommit_eventNotDelivered() {
    store.watch(KeyRange.single("x"), new WatchRecorder());
    List<Event> events = store.history.append(FakeEventHistory.put("a", "1"));
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.hub.onCommit(2, events);
    store.put("a", "2");
    store.run();

    assertThat(seen.texts()).containsExactly("3:a=2");
  }

  @Test
  void registeredAfterApplyQueriedTheHub_eventReadFromHistory() {
    boolean wanted = store.hub.wantsEvents();
    assertThat(wanted).isFalse();
    store.watchAll(WatchOptions.DEFAULT, seen);
    List<Event> events = store.history.append(FakeEventHistory.put("a", "1"));
    store.publish(wanted, false, events);
    store.run();
    store.put("a", "2");
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=1", "3:a=2");
  }

  @Test
  void commitsUnpublishedWithoutWatchers_noGap() {
    store.put("a", "2");
    store.history.append(FakeEventHistory.put("a", "3"));
    store.history.append(FakeEventHistory.put("a", "4"));
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "5");
    store.run();

    assertThat(seen.texts()).containsExactly("5:a=5");
  }

  @Test
  void commitWithOnlyItsLastEvents_gapReadFromHistory() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.history.append(FakeEventHistory.put("a", "2"));
    List<Event> events = store.history.append(FakeEventHistory.put("a", "3"));
    store.hub.onCommit(3, events);
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=2", "3:a=3");
  }

  @Test
  void commitWithOnlyItsFirstEvents_restReadFromHistory() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    List<Event> events = store.history.append(FakeEventHistory.put("a", "2"));
    store.history.append(FakeEventHistory.put("a", "3"));
    store.hub.onCommit(3, events);
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=2", "3:a=3");
  }
}
