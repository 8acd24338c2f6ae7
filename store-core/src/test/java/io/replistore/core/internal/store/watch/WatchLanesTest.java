package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.WatchThreads;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which threads call a watcher's listener. */
class WatchLanesTest {
  private final FakeEventHistory history = new FakeEventHistory();
  private final LaterExecutor own = new LaterExecutor();
  private final LaterExecutor ownBehind = new LaterExecutor();
  private final LaterExecutor listeners = new LaterExecutor();
  private final LaterExecutor listenersBehind = new LaterExecutor();
  private final WatchHub hub =
      new WatchHub(
          history,
          new WatchThreads(
              own, ownBehind, listeners, listenersBehind, listeners, listenersBehind, true),
          new ManualTicker(),
          100,
          1000,
          64L << 20);

  @AfterEach
  void close() {
    hub.close();
  }

  private void commit() {
    hub.onCommit(history.currentRevision() + 1, history.append(FakeEventHistory.put("k", "v")));
  }

  @Test
  void watchers_thatKeepUp_areCalledOnTheirOwnExecutor() {
    WatchRecorder ofLibrary = new WatchRecorder();
    WatchRecorder ofApplication = new WatchRecorder();
    hub.registerOwn(KeyRange.all(), WatchOptions.DEFAULT, ofLibrary);
    hub.register(KeyRange.all(), WatchOptions.DEFAULT, ofApplication);
    commit();

    own.runAll();
    assertThat(ofLibrary.events()).hasSize(1);
    assertThat(ofApplication.events()).isEmpty();
    listeners.runAll();
    assertThat(ofApplication.events()).hasSize(1);
  }

  @Test
  void watcher_farBehind_doesNotDelayThoseThatKeepUp() {
    for (int i = 0; i < 1000; i++) {
      commit();
    }
    WatchRecorder late = new WatchRecorder();
    WatchRecorder live = new WatchRecorder();
    hub.register(KeyRange.all(), HubFixture.from(2), late);
    hub.register(KeyRange.all(), WatchOptions.DEFAULT, live);
    commit();

    listeners.runAll();
    assertThat(live.events()).hasSize(1);
    assertThat(late.events()).isEmpty();
    while (listenersBehind.runOne()) {
      listeners.runAll();
    }
    assertThat(late.events()).hasSize(1001);
  }

  /** Nothing else would run the queue that holds its final call. */
  @Test
  void watcher_closedWhileItCannotRead_isNotifiedAtOnce() {
    for (int i = 0; i < 1000; i++) {
      commit();
    }
    WatchRecorder late = new WatchRecorder();
    Watcher watcher = hub.register(KeyRange.all(), HubFixture.from(2), late);
    history.failWith(new UnavailableException("for now"));
    history.afterRead(watcher::close);

    listenersBehind.runAll();
    listeners.runAll();

    assertThat(late.signals()).containsExactly(new WatchSignal.Closed(null));
  }
}
