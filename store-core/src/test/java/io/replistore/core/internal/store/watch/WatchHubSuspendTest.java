package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A watcher whose listener cannot take more for a while. */
final class WatchHubSuspendTest {
  private static final int BACKLOG_EVENTS_MAX = 3;

  private final HubFixture store = new HubFixture(BACKLOG_EVENTS_MAX);
  private final WatchRecorder seen = new WatchRecorder();

  @Test
  void suspended_fewChanges_areDeliveredAfterResume() {
    Watcher watcher = store.watchAll(WatchOptions.DEFAULT, seen);
    store.run();
    watcher.suspend();
    List<String> expected = putMany(2, 3);
    store.run();
    assertThat(seen.texts()).isEmpty();

    watcher.resume();
    store.run();
    assertThat(seen.texts()).isEqualTo(expected);
    assertThat(store.history.reads()).isZero();
  }

  @Test
  void suspended_backlogOverflows_readsTheHistoryAfterResume() {
    Watcher watcher = store.watchAll(WatchOptions.DEFAULT, seen);
    watcher.suspend();
    List<String> expected = new ArrayList<>(putMany(2, 40));
    store.run();
    assertThat(seen.texts()).isEmpty();
    assertThat(store.history.reads()).isZero();

    watcher.resume();
    expected.addAll(putMany(41, 42));
    store.run();
    assertThat(seen.texts()).isEqualTo(expected);
  }

  @Test
  void suspended_closed_getsItsLastSignal() {
    Watcher watcher = store.watchAll(WatchOptions.DEFAULT, seen);
    watcher.suspend();
    putMany(2, 3);
    watcher.close();
    store.run();

    assertThat(seen.last()).isInstanceOf(Closed.class);
    assertThat(watcher.isEnded()).isTrue();
  }

  @Test
  void resumed_noEvents_isNotDispatched() {
    Watcher watcher = store.watchAll(WatchOptions.DEFAULT, seen);
    store.run();
    watcher.suspend();
    watcher.resume();
    assertThat(store.executor.waiting()).isZero();
  }

  private List<String> putMany(int first, int last) {
    List<String> texts = new ArrayList<>();
    for (int revision = first; revision <= last; revision++) {
      store.put("k", "" + revision);
      texts.add(revision + ":k=" + revision);
    }
    return texts;
  }
}
