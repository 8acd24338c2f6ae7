package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.WatchSignal.Events;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The signals that a watcher receives, by the rules in section S7 of the semantics. */
final class WatchHubTest {
  private final HubFixture store = new HubFixture();
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void S7_3_emptyRange_rejected() {
    assertThatThrownBy(() -> store.watch(KeyRange.none(), seen))
        .isInstanceOf(InvalidRangeException.class);
    assertThat(store.hub.wantsEvents()).isFalse();
  }

  @Test
  void S7_4_noStart_onlyLaterEvents() {
    store.put("a", "old");
    store.watch(KeyRange.single("a"), seen);
    store.put("a", "new");
    store.run();

    assertThat(seen.texts()).containsExactly("3:a=new");
  }

  @Test
  void S7_4_startInThePast_historyThenLive() {
    store.put("a", "1");
    store.put("a", "2");
    store.watchAll(HubFixture.from(3), seen);
    store.put("a", "3");
    store.run();
    store.put("a", "4");
    store.run();

    assertThat(seen.texts()).containsExactly("3:a=2", "4:a=3", "5:a=4");
  }

  @Test
  void S7_4_startIsNextRevision_live() {
    store.watchAll(HubFixture.from(2), seen);
    store.put("a", "1");
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=1");
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void S7_4_startInTheFuture_silentUntilThen() {
    store.watchAll(HubFixture.from(5), seen);
    store.put("a", "2");
    store.put("a", "3");
    store.put("a", "4");
    store.run();
    assertThat(seen.signals()).isEmpty();

    store.put("a", "5");
    store.put("a", "6");
    store.run();
    assertThat(seen.texts()).containsExactly("5:a=5", "6:a=6");
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void S7_4_startInsideACommitOfManyRevisions_nothingOlder() {
    store.watchAll(HubFixture.from(3), seen);
    List<Event> events = new ArrayList<>();
    for (int i = 2; i <= 4; i++) {
      events.addAll(store.history.append(FakeEventHistory.put("a", "" + i)));
    }
    store.hub.onCommit(4, events);
    store.run();

    assertThat(seen.texts()).containsExactly("3:a=3", "4:a=4");
  }

  @Test
  void S7_6_startAtCompactRevision_getsItsEvents() {
    store.put("a", "2");
    store.put("a", "3");
    store.history.compact(3);
    store.watchAll(HubFixture.from(3), seen);
    store.run();

    assertThat(seen.texts()).containsExactly("3:a=3");
  }

  @Test
  void S7_6_startBelowCompact_compactedAsLastCall() {
    store.put("a", "2");
    store.put("a", "3");
    store.history.compact(3);
    var watcher = store.watchAll(HubFixture.from(2), seen);
    store.put("a", "4");
    store.run();

    assertThat(seen.signals()).containsExactly(new Compacted(Revision.of(2), Revision.of(3)));
    assertThat(watcher.isEnded()).isTrue();
    assertThat(store.hub.wantsEvents()).isFalse();
  }

  @Test
  void S7_7_syncedWatcher_notCompacted() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "2");
    store.put("a", "3");
    store.history.compact(3);
    store.run();
    store.put("a", "4");
    store.history.compact(4);
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=2", "3:a=3", "4:a=4");
  }

  @Test
  void S7_8_manyChanges_inOrderOfRevisionAndRequest() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.commit(FakeEventHistory.put("z", "1"), FakeEventHistory.put("a", "1"));
    store.commit(FakeEventHistory.put("m", "1"), FakeEventHistory.delete("z"));
    store.run();

    assertThat(seen.texts()).containsExactly("2:z=1", "2:a=1", "3:m=1", "3:z");
  }

  @Test
  void S7_9_changesOfOneRevision_oneSignal() {
    store.watch(KeyRange.prefix("k"), seen);
    store.commit(
        FakeEventHistory.put("k1", "1"),
        FakeEventHistory.put("other", "1"),
        FakeEventHistory.put("k2", "1"));
    store.run();

    assertThat(seen.signals()).hasSize(1);
    assertThat(seen.texts()).containsExactly("2:k1=1", "2:k2=1");
  }

  @Test
  void S7_10_liveSignal_resumesAfterTheCommit() {
    store.watch(KeyRange.single("a"), seen);
    List<Event> events = new ArrayList<>(store.history.append(FakeEventHistory.put("a", "1")));
    events.addAll(store.history.append(FakeEventHistory.put("b", "1")));
    store.hub.onCommit(3, events);
    store.run();

    assertThat(((Events) seen.last()).resumeFrom()).isEqualTo(Revision.of(4));
  }

  @Test
  void S7_10_everySignal_resumePointLosesAndRepeatsNothing() {
    store.history.scanMax(3);
    for (int i = 0; i < 20; i++) {
      store.put(i % 3 == 0 ? "k" : "other", "" + i);
    }
    store.watch(KeyRange.single("other"), new WatchRecorder());
    store.hub.register(KeyRange.single("k"), HubFixture.from(2), seen);
    store.run();
    store.put("k", "live");
    store.run();

    for (int i = 0; i < seen.signals().size(); i++) {
      Events signal = (Events) seen.signals().get(i);
      WatchRecorder resumed = new WatchRecorder();
      store.hub.register(
          KeyRange.single("k"), WatchOptions.DEFAULT.from(signal.resumeFrom()), resumed);
      store.run();
      List<Event> rest =
          seen.signals().subList(i + 1, seen.signals().size()).stream()
              .flatMap(later -> later.events().stream())
              .toList();
      assertThat(resumed.events()).isEqualTo(rest);
    }
  }

  @Test
  void S7_13_putAndDelete_typesAndIsCreate() {
    store.watchAll(WatchOptions.DEFAULT, seen);
    store.put("a", "1");
    store.put("a", "2");
    store.delete("a");
    store.run();

    assertThat(seen.events()).extracting(Event::isCreate).containsExactly(true, false, false);
    assertThat(seen.events())
        .extracting(Event::type)
        .containsExactly(Event.Type.PUT, Event.Type.PUT, Event.Type.DELETE);
  }

  @Test
  void S7_15_filters_dropTheirType() {
    WatchRecorder deletes = new WatchRecorder();
    WatchRecorder nothing = new WatchRecorder();
    store.watchAll(WatchOptions.DEFAULT.withoutDeletes(), seen);
    store.watchAll(WatchOptions.DEFAULT.withoutPuts(), deletes);
    store.watchAll(WatchOptions.DEFAULT.withoutPuts().withoutDeletes(), nothing);
    store.put("a", "1");
    store.delete("a");
    store.commit(FakeEventHistory.put("b", "1"), FakeEventHistory.delete("c"));
    store.run();

    assertThat(seen.texts()).containsExactly("2:a=1", "4:b=1");
    assertThat(deletes.texts()).containsExactly("3:a", "4:c");
    assertThat(nothing.signals()).isEmpty();
  }

  @Test
  void S7_15_filtersInThePast_dropTheirTypeAndResume() {
    store.put("a", "1");
    store.delete("a");
    store.watchAll(HubFixture.from(2).withoutPuts(), seen);
    store.run();
    store.put("a", "2");
    store.delete("a");
    store.run();

    assertThat(seen.texts()).containsExactly("3:a", "5:a");
  }

  @Test
  void ranges_ofEveryKind_getTheirKeys() {
    WatchRecorder interval = new WatchRecorder();
    WatchRecorder atLeast = new WatchRecorder();
    WatchRecorder all = new WatchRecorder();
    store.watch(KeyRange.single("b"), seen);
    store.watch(KeyRange.closedOpen(Bytes.utf8("a"), Bytes.utf8("c")), interval);
    store.watch(KeyRange.atLeast(Bytes.utf8("b")), atLeast);
    store.watch(KeyRange.all(), all);
    store.put("a", "1");
    store.put("b", "1");
    store.put("b1", "1");
    store.put("c", "1");
    store.run();

    assertThat(seen.texts()).containsExactly("3:b=1");
    assertThat(interval.texts()).containsExactly("2:a=1", "3:b=1", "4:b1=1");
    assertThat(atLeast.texts()).containsExactly("3:b=1", "4:b1=1", "5:c=1");
    assertThat(all.texts()).hasSize(4);
  }

  @Test
  void sameRange_twoWatchers_ownSignalsWithUnmodifiableEvents() {
    WatchRecorder other = new WatchRecorder();
    store.watch(KeyRange.all(), seen);
    store.watch(KeyRange.all(), other);
    store.put("a", "1");
    store.run();

    assertThat(seen.texts()).isEqualTo(other.texts()).hasSize(1);
    List<Event> shared = seen.signals().get(0).events();
    assertThatThrownBy(shared::clear).isInstanceOf(UnsupportedOperationException.class);
  }
}
