package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeyChanges;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceWatcher;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnhandledEndsTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final ReplicatedStore namespace = store.namespace("/a/").namespace("b/");
  private final List<WatchSignal> signals = new ArrayList<>();

  @BeforeEach
  void compact() {
    store.kv().put("/other", "");
    store.kv().compact(store.kv().put("/other", "").revision());
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static Watcher watchTooLate(ReplicatedStore store, String key, WatchListener listener) {
    return store.watch().key(key, o -> o.from(Revision.of(2)), listener);
  }

  private static void failOnEvents(WatchSignal signal) {
    if (signal instanceof WatchSignal.Events) {
      throw new IllegalStateException("no database");
    }
  }

  private boolean hasAlarm() {
    return store.status().alarms().contains(Alarm.RECIPE_BLOCKED);
  }

  private String reason() {
    return store.cluster().localHealth().reason();
  }

  @Test
  void compactedLambda_isAProblemUntilItIsClosed_andLeavesReadinessAlone() {
    Watcher watcher = watchTooLate(namespace, "key", signals::add);

    assertThat(signals).containsExactly(new WatchSignal.Compacted(Revision.of(2), Revision.of(3)));
    assertThat(reason()).contains("a watch of", "/a/b/key", "compacted up to 3");
    assertThat(store.cluster().localHealth().ready()).isTrue();
    assertThat(store.coordination().admin().problems())
        .singleElement()
        .asString()
        .contains("RECIPE_BLOCKED", "a watch of");

    watcher.close();
    assertThat(hasAlarm()).isFalse();
  }

  @Test
  void failedLambdas_eachNewWatchOfTheirRangeReplacesOne() {
    store.watch().key("/key", UnhandledEndsTest::failOnEvents);
    store.watch().key("/key", UnhandledEndsTest::failOnEvents);
    store.kv().put("/key", "");
    namespace.watch().key("/key", signals::add);
    store.watch().key("/key", signals::add);
    assertThat(reason()).containsOnlyOnce("no database");

    store.watch().key("/key", signals::add);
    assertThat(hasAlarm()).isFalse();
  }

  @Test
  void lambdaThatThrowsToResumeFromItsCheckpoint_getsEveryEvent_andIsNoProblem() {
    Revision checkpoint = namespace.kv().put("key", "payment").revision();
    WatchListener resuming =
        new WatchListener() {
          @Override
          public void onSignal(WatchSignal signal) {
            signals.add(signal);
            if (signal instanceof WatchSignal.Closed closed && !closed.isOrderly()) {
              namespace.watch().key("key", o -> o.from(checkpoint), this);
            } else if (signals.size() < 4) {
              failOnEvents(signal);
            }
          }
        };
    namespace.watch().key("key", o -> o.from(checkpoint), resuming);

    assertThat(signals).hasSize(5).last().isInstanceOf(WatchSignal.Events.class);
    assertThat(hasAlarm()).isFalse();
  }

  @Test
  void watcherClosedInItsLastCall_isNoProblem() {
    Watcher[] watcher = new Watcher[1];
    watcher[0] =
        store
            .watch()
            .key(
                "/key",
                signal -> {
                  failOnEvents(signal);
                  watcher[0].close();
                });
    store.kv().put("/key", "");

    assertThat(watcher[0].isEnded()).isTrue();
    assertThat(hasAlarm()).isFalse();
  }

  private class Handler implements WatchHandler, KeySpaceWatcher<String, String> {
    @Override
    public void onEvents(WatchSignal.Events events) {
      failOnEvents(events);
    }

    @Override
    public void onChanges(KeyChanges<String, String> changes) {
      throw new IllegalStateException("no database");
    }

    @Override
    public void onCompacted(WatchSignal.Compacted compacted) {
      signals.add(compacted);
    }

    @Override
    public void onProgress(WatchSignal.Progress progress) {}

    @Override
    public void onClosed(WatchSignal.Closed closed) {
      signals.add(closed);
    }
  }

  private KeySpace<String, String> texts() {
    return namespace.coordination().keySpace(Bytes.utf8("k"), Codec.utf8(), Codec.utf8());
  }

  @Test
  void typedLambda_receivesChanges_andItsCompactionIsAProblem() {
    List<KeyChanges<String, String>> received = new ArrayList<>();
    texts().watch(received::add);
    texts().put("a", "");
    assertThat(received).hasSize(1);

    texts().watch(o -> o.from(Revision.of(2)), new Handler());
    assertThat(hasAlarm()).isFalse();
    texts().watch(o -> o.from(Revision.of(2)), changes -> received.add(changes));
    assertThat(reason()).contains("compacted up to 3");
  }

  @Test
  void handlersWithAMethodForTheirEnd_areNoProblem() {
    watchTooLate(namespace, "key", new Handler());
    namespace.watch().key("key", new Handler());
    texts().watch(o -> o, new Handler());
    namespace.kv().put("key", "");

    assertThat(signals).hasSize(3);
    assertThat(hasAlarm()).isFalse();
  }

  @Test
  void handlersWithoutOnClosed_orWhoseReloadFails_areProblems() {
    WatchHandler handler =
        new WatchHandler() {
          @Override
          public void onEvents(WatchSignal.Events events) {
            failOnEvents(events);
          }

          @Override
          public void onCompacted(WatchSignal.Compacted compacted) {
            throw new IllegalStateException("cannot reload");
          }
        };
    KeySpaceWatcher<String, String> typed =
        new KeySpaceWatcher<>() {
          @Override
          public void onChanges(KeyChanges<String, String> changes) {
            throw new IllegalStateException("no cache");
          }

          @Override
          public void onCompacted(WatchSignal.Compacted compacted) {}
        };
    watchTooLate(store, "/old", handler);
    namespace.watch().key("key", handler);
    texts().watch(o -> o, typed);
    namespace.kv().put("key", "");

    assertThat(reason()).contains("/old", "no database", "no cache");
  }

  @Test
  void manyDroppedWatchers_onlyTheNewestAreKept() {
    for (int i = 0; i < 3 * UnhandledEnds.KEPT_MAX; i++) {
      watchTooLate(store, "/" + i, signals::add);
    }

    assertThat(reason()).contains((UnhandledEnds.KEPT_MAX - 3) + " more recipes");
  }
}
