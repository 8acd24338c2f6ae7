package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.SimulatedServers.Condition;
import io.replistore.client.internal.request.KeyValueRequests;
import io.replistore.client.internal.request.LeaseRequests;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.RevisionAges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a client with many quiet watchers requests their progress, in simulated time. */
class ManyWatchersTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final SimulatedServers servers = new SimulatedServers(new Random(1));
  private final SimulatedLoop loop = servers.loop;
  private final Position position = new Position(new RevisionAges(loop, () -> {}));
  private final Login login = new Login(Optional.empty(), loop, loop);
  private final Router router =
      new Router(
          IntStream.of(1, 2, 3).mapToObj(port -> new Target("host", port)).toList(),
          servers,
          login,
          position);
  private final StoreLimits limits = StoreLimits.DEFAULT;
  private final Watchers watchers =
      new Watchers(loop, router, login, position, limits, MemoryBudget.onHeap());
  private final Calls calls =
      new Calls(loop, router, login, position, limits, MemoryBudget.onHeap());
  private final KeyValueRequests requests =
      new KeyValueRequests(
          calls, position, new LeaseRequests(calls, position, limits), watchers, limits);
  private int signals;

  /**
   * Returns 0.3 s after a periodic advance, and after a write that the watchers have yet to pass.
   */
  private List<Watcher> openQuiet(int count) {
    router.start();
    loop.advance(SECOND);
    put();
    KeyRange quiet = KeyRange.single("quiet");
    List<Watcher> opened =
        IntStream.range(0, count)
            .mapToObj(_ -> watchers.open(quiet, WatchOptions.DEFAULT, _ -> signals++, loop))
            .toList();
    loop.advance(Duration.ofMillis(900));
    put();
    servers.progressRequests = 0;
    return opened;
  }

  private void put() {
    var put = requests.put((Op.Put) Op.put("other", ""), Deadline.after(SECOND, loop));
    loop.advance(Duration.ofMillis(200));
    assertThat(put).isCompleted();
  }

  /** The default compaction retains bytes, which may be only seconds of history. */
  @Test
  void failover_resumesAfterAWriteOfTwoSecondsAgo() {
    openQuiet(3_000);
    loop.advance(SECOND.multipliedBy(2));

    servers.members.get(router.current().address().target().port() - 1).set(Condition.DOWN);
    loop.advance(SECOND.multipliedBy(5));

    assertThat(servers.lastWatchStart).isEqualTo(servers.revision() + 1);
  }

  @Test
  void droppedRequest_isRepeatedAsSoonAsForOneWatcher() {
    List<Watcher> quiet = openQuiet(3_000);
    servers.progressRequestsToDrop = 1;

    quiet.forEach(Watcher::requestProgress);
    loop.advance(Duration.ofMillis(200));

    assertThat(signals).isEqualTo(quiet.size());
  }

  @Test
  void responsesAreStillArriving_theRequestIsNotRepeated() {
    List<Watcher> quiet = openQuiet(500);
    servers.isProgressPerWatch = true;

    quiet.forEach(Watcher::requestProgress);
    loop.advance(Duration.ofMillis(650));

    assertThat(signals).isEqualTo(quiet.size());
    assertThat(servers.progressRequests).isLessThanOrEqualTo(2);
  }
}
