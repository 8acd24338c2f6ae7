package io.replistore.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.view.LiveView;
import io.replistore.core.testing.TestStore;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The samples of docs/guide/watches.md under faults. */
class WatchesFaultsTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  @AutoClose private final Printed printed = new Printed();

  @Test
  void watch_lostResponse_stillDeliversTheEvent() {
    test.loseNextResponse(KeyRange.prefix("/config/"));

    assertThatThrownBy(() -> WatchesGuide.watch(store)).isInstanceOf(IndeterminateException.class);

    assertThat(printed.lines()).containsExactly("PUT /config/rate 2");
  }

  @Test
  void listThenWatch_writeInBetween_isDelivered() {
    printed.at("/config/mode", () -> test.instance("b").store().kv().put("/config/new", ""));

    WatchesGuide.listThenWatch(store);

    assertThat(printed.lines()).containsExactly("/config/mode", "/config/new", "/config/limit");
  }

  @Test
  void listThenWatch_compactionInBetween_endsTheWatch() {
    printed.at("/config/mode", () -> test.compactBehindWatchers(other -> {}));

    WatchesGuide.listThenWatch(store);

    assertThat(printed.lines()).containsExactly("/config/mode");
  }

  /** Streams to a browser that runs one step at each flush, and disconnects after the last. */
  private static String stream(ReplicatedStore store, long from, Runnable... steps) {
    StringWriter received = new StringWriter();
    Iterator<Runnable> remaining = List.of(steps).iterator();
    WatchesGuide.streamOrders(
        store,
        Revision.of(from),
        new PrintWriter(received) {
          @Override
          public boolean checkError() {
            if (!remaining.hasNext()) {
              return true;
            }
            remaining.next().run();
            return false;
          }
        });
    return received.toString();
  }

  @Test
  void eventStream_lostResponseAndLostQuorum_deliversEachChangeOnce() {
    String received =
        stream(
            store,
            2,
            () -> {
              test.loseNextResponse(KeyRange.prefix("/orders/"));
              assertThatThrownBy(() -> store.kv().put("/orders/1", ""))
                  .isInstanceOf(IndeterminateException.class);
              test.loseQuorum();
            },
            () -> {
              test.regainQuorum();
              store.kv().delete("/orders/1");
            });

    assertThat(received)
        .isEqualTo("data: PUT /orders/1\nid: 3\n\ndata: DELETE /orders/1\nid: 4\n\n");
  }

  @Test
  void eventStream_instanceCrashes_endsAndResumesOnAnother() {
    ReplicatedStore other = test.instance("b").store();
    store.kv().put("/orders/1", "");
    assertThatThrownBy(() -> stream(store, 2, () -> {}, test.instance("a")::crash, () -> {}))
        .isInstanceOf(StoreClosedException.class);
    other.kv().put("/orders/2", "");

    assertThat(stream(other, 3, () -> {})).isEqualTo("data: PUT /orders/2\nid: 4\n\n");
  }

  @Test
  void eventStream_compaction_asksForAReload() {
    Runnable compact = () -> test.compactBehindWatchers(other -> other.kv().put("/orders/1", ""));

    assertThat(stream(store, 2, compact, () -> {})).endsWith("event: reload\ndata: compacted\n\n");
    assertThat(store.status().alarms()).doesNotContain(Alarm.RECIPE_BLOCKED);
  }

  @Test
  void view_openedInAnOutage_isReadyOnlyAfterIt() {
    store.kv().put("/config/rate", "100");
    test.loseQuorum();
    LiveView config = store.watch().view(KeyRange.prefix("/config/"));
    test.clock().advance(Duration.ofMinutes(10));
    assertThat(config.ready()).isNotDone();

    test.regainQuorum();
    test.clock().advance(Duration.ofSeconds(5));

    assertThat(config.ready()).isCompleted();
    assertThat(config.get("/config/rate")).isPresent();
  }

  @Test
  void cache_compaction_reloadsAndKeepsWatching() {
    ConfigCache cache = ConfigCache.resume(store, Map.of(), Revision.ZERO);
    store.kv().put("/config/old", "1");

    test.compactBehindWatchers(other -> other.kv().delete("/config/old"));
    store.kv().put("/config/rate", "200");

    assertThat(cache.values()).isEqualTo(Map.of("/config/rate", "200"));
    assertThat(store.status().alarms()).doesNotContain(Alarm.RECIPE_BLOCKED);
  }

  @Test
  void cache_restartedInAnOutageWithACompactedCheckpoint_reloads() {
    Revision next = store.kv().put("/config/rate", "100").revision().next();
    test.compactBehindWatchers(other -> other.kv().put("/config/rate", "200"));
    test.instance("a").crash();
    test.loseQuorum();

    ConfigCache cache =
        ConfigCache.resume(test.instance("a").restart(), Map.of("/config/rate", "100"), next);

    assertThat(cache.values()).isEqualTo(Map.of("/config/rate", "200"));
  }

  @Test
  void cache_reloadFails_reportsTheFailure() {
    StoreLimits limits = StoreLimits.builder().responseBytesMax(2 << 20).build();
    try (TestStore small = TestStore.open(o -> o.limits(limits))) {
      ConfigCache.resume(small.store(), Map.of(), Revision.ZERO);

      small.compactBehindWatchers(other ->
          List.of("a", "b", "c")
              .forEach(name -> other.kv().put("/config/" + name, "x".repeat(1 << 20))));

      assertThat(small.store().status().alarms()).contains(Alarm.RECIPE_BLOCKED);
    }
  }
}
