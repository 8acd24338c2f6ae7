package io.replistore.core.internal.store.watch;

import static io.replistore.core.internal.store.watch.FakeEventHistory.delete;
import static io.replistore.core.internal.store.watch.FakeEventHistory.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.WatchOptions;
import org.junit.jupiter.api.Test;

/** Commits whose events are too many for the heap: the hub reads them from the history. */
final class WatchHubLargeCommitTest {
  private final HubFixture store = new HubFixture();
  private final WatchRecorder ofKey = new WatchRecorder();
  private final WatchRecorder ofRange = new WatchRecorder();
  private final WatchRecorder ofOther = new WatchRecorder();

  private void commitLarge(FakeEventHistory.Change... changes) {
    store.history.append(changes);
    store.hub.onLargeCommit(store.history.currentRevision());
  }

  @Test
  void onLargeCommit_onlyWatchersOfRangesThatMatchReadIt() {
    store.watch(KeyRange.single("a"), ofKey);
    store.watch(KeyRange.prefix("a"), ofRange);
    store.watch(KeyRange.prefix("b"), ofOther);
    commitLarge(put("a", "1"), put("a2", "2"), put("c", "3"));
    int reads = store.history.reads();
    store.run();
    assertThat(store.history.reads()).isEqualTo(reads + 1);
    store.commit(put("a", "4"), put("b", "5"));
    store.run();

    assertThat(ofKey.texts()).containsExactly("2:a=1", "3:a=4");
    assertThat(ofRange.texts()).containsExactly("2:a=1", "2:a2=2", "3:a=4");
    assertThat(ofOther.texts()).containsExactly("3:b=5");
    assertThat(store.history.reads()).isEqualTo(reads + 1);
  }

  @Test
  void onLargeCommit_ofSeveralRevisions_inOrder() {
    store.watch(KeyRange.single("a"), ofKey);
    store.watch(KeyRange.all(), ofRange);
    store.history.append(put("a", "1"));
    store.history.append(delete("a"));
    commitLarge(put("a", "2"));
    store.run();

    assertThat(ofKey.texts()).containsExactly("2:a=1", "3:a", "4:a=2");
    assertThat(ofRange.texts()).isEqualTo(ofKey.texts());
  }

  @Test
  void onLargeCommit_keyWatcherWantsPrevious_readsItself() {
    store.put("a", "1");
    store.hub.register(KeyRange.single("a"), WatchOptions.DEFAULT.withPrevious(), ofKey);
    store.history.append(put("a", "2"));
    commitLarge(delete("a"));
    store.run();

    assertThat(ofKey.events())
        .extracting(event -> event.previousKeyValue().valueUtf8())
        .containsExactly("1", "2");
  }

  /** A watcher that caught up while the commit was being published used to miss part of it. */
  @Test
  void onLargeCommit_watcherCatchesUpMeanwhile_losesNothing() {
    store.put("a", "1");
    store.watch(KeyRange.single("z"), ofOther);
    store.hub.register(KeyRange.all(), HubFixture.from(2), ofRange);
    store.run(); // synced
    assertThat(ofRange.texts()).containsExactly("2:a=1");

    WatchRecorder late = new WatchRecorder();
    store.hub.register(KeyRange.all(), HubFixture.from(2), late);
    store.history.afterRead(() -> {
      store.history.afterRead(() -> {});
      store.run();
    });
    commitLarge(put("b", "2"), put("c", "3"));
    store.run();
    store.put("d", "4");
    store.run();

    assertThat(late.texts()).containsExactly("2:a=1", "3:b=2", "3:c=3", "4:d=4");
    assertThat(ofRange.texts()).isEqualTo(late.texts());
  }

  /** The part with its key was already offered, and its thread had not seen the commit yet. */
  @Test
  void onLargeCommit_watcherRegistersBetweenTheParts_losesNothing() {
    store.watch(KeyRange.single("z"), ofOther); // without a watcher, no part would be read
    store.history.scanMax(1);
    store.history.afterRead(() -> {
      if (store.history.reads() == 2) {
        store.history.notifyNext(1);
        store.hub.register(KeyRange.single("a"), HubFixture.from(2), ofKey);
      }
    });
    store.history.append(put("a", "1"));
    commitLarge(put("b", "2"));
    store.run();
    store.put("a", "3");
    store.run();

    assertThat(ofKey.texts()).containsExactly("2:a=1", "4:a=3");
  }
}
