package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.client.internal.SimulatedServers.Condition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Watch resumption, in simulated time. */
class SimulatedWatchesTest extends SimulatedClientFixture {
  @Test
  void stalledWatcherOfAQuietKey_needsNoHistoryBeforeItsFirstChange() {
    start(1);
    Checked checked = new Checked();
    servers.put("last");
    loop.advance(TIMEOUT);

    checked.watcher.suspend();
    loop.advance(TIMEOUT);
    servers.put("other");
    int first = servers.put(checked.key);
    loop.advance(TIMEOUT);

    checked.assertComplete();
    assertThat(servers.lastWatchStart).isEqualTo(first);
  }

  @Test
  void suspendedWatcher_keepsItsServerWatch_untilItStallsAndDropsItsEvents() {
    start(1);
    Checked checked = new Checked();
    servers.put("last");
    loop.advance(TIMEOUT);
    servers.lastWatchStart = 0;

    checked.watcher.suspend();
    servers.put(checked.key);
    loop.advance(Duration.ofMillis(900));
    checked.watcher.resume();
    loop.advance(Duration.ofMillis(900));
    assertThat(checked.next).isEqualTo(servers.revision() + 1);
    assertThat(servers.lastWatchStart).isZero();

    checked.watcher.suspend();
    int dropped = servers.put(checked.key);
    loop.advance(Duration.ofMillis(300));
    checked.watcher.requestProgress();
    loop.advance(Duration.ofSeconds(2));
    servers.put("other");
    checked.watcher.resume();
    loop.advance(Duration.ofSeconds(2));
    assertThat(servers.lastWatchStart).isEqualTo(dropped);
    assertThat(checked.progressed).isGreaterThanOrEqualTo(dropped);
    assertThat(checked.violations).isEmpty();
  }

  @Test
  void endpointStopsApplying_aClientThatOnlyWatchesMoves() {
    start(1);
    Checked checked = new Checked();
    current().isStalled = true;

    KEYS.forEach(servers::put);
    loop.advance(Duration.ofSeconds(15));

    checked.assertComplete();
  }

  @Test
  void quietWatcher_resumesAfterTheWritesToOtherKeys_whichMayBeCompacted() {
    start(1);
    var _ = watchers.open(KeyRange.single("quiet"), WatchOptions.DEFAULT, signal -> {}, loop);
    KEYS.forEach(servers::put);
    loop.advance(Duration.ofSeconds(3));

    current().set(Condition.DOWN);
    loop.advance(Duration.ofSeconds(2));

    assertThat(servers.lastWatchStart).isEqualTo(servers.revision() + 1);
  }

  @Test
  void historyIsRolledBack_anIdleWatcherEndsAsCompacted() {
    start(1);
    KEYS.forEach(servers::put);
    loop.advance(Duration.ofSeconds(2));
    CompletableFuture<WatchSignal> signal = new CompletableFuture<>();
    var _ = watchers.open(KeyRange.single("a"), WatchOptions.DEFAULT, signal::complete, loop);

    servers.rollBack();
    loop.advance(Duration.ofSeconds(5));

    assertThat(signal).isCompletedWithValueMatching(WatchSignal.Compacted.class::isInstance);
    assertThat(position.revision()).isOne();
  }
}
